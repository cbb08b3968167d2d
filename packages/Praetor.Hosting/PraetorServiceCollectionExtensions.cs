using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Hosting;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>
/// Connects an application to Praetor or Consul. The application starts and keeps serving while the agent is
/// unreachable.
/// </summary>
public static class PraetorServiceCollectionExtensions
{
    private static readonly string[] TimeSettings =
    [
        nameof(PraetorServiceOptions.HeartbeatInterval),
        nameof(PraetorServiceOptions.DrainTime),
        nameof(PraetorServiceOptions.DeregisterCriticalAfter),
    ];

    /// <summary>
    /// Registers the application as an instance of a service while it runs, reports its health checks to the agent,
    /// and adds service discovery. To register a second service on another port, call this method again.
    /// </summary>
    /// <remarks>
    /// The options of the first service are bound to the section <c>Praetor:Service</c>, and those of each further
    /// service to <c>Praetor:Services:NAME</c>. If they are not valid, start-up fails with an
    /// <see cref="OptionsValidationException"/>.
    /// </remarks>
    public static IServiceCollection AddPraetor(
        this IServiceCollection services,
        string serviceName,
        Action<PraetorServiceOptions>? configure = null
    )
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(serviceName);
        var added = services
            .Where(it => !it.IsKeyedService)
            .Select(it => it.ImplementationInstance)
            .OfType<AddedService>()
            .ToList();
        var service = added.Find(it => it.Name == serviceName);
        if (service is null)
        {
            service = new(serviceName, added.Count == 0 ? Options.Options.DefaultName : serviceName);
            AddOptions(services.AddSingleton(service), service);
        }

        services.Configure<PraetorServiceOptions>(service.OptionsName, it => configure?.Invoke(it));
        services.AddHealthChecks();
        services.AddHostedService<RegistrationService>();
        return services.AddPraetorServiceDiscovery();
    }

    /// <summary>
    /// Lets every client of <c>IHttpClientFactory</c> call <c>http://SERVICE</c>, and adds <c>PraetorClient</c>. It
    /// does not register the application. The options are bound to the section <c>Praetor:Discovery</c>.
    /// </summary>
    public static IServiceCollection AddPraetorServiceDiscovery(
        this IServiceCollection services,
        Action<PraetorDiscoveryOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(services);
        if (!services.Any(it => !it.IsKeyedService && it.ImplementationType == typeof(EndpointProviderFactory)))
        {
            AddDiscovery(services);
        }

        return services.Configure<PraetorDiscoveryOptions>(it => configure?.Invoke(it));
    }

    private static void AddOptions(IServiceCollection services, AddedService service)
    {
        var section = service.OptionsName is "" ? "Praetor:Service" : $"Praetor:Services:{service.Name}";
        var builder = services
            .AddOptions<PraetorServiceOptions>(service.OptionsName)
            .Configure<IConfiguration>(
                (options, configuration) =>
                {
                    options.Name = service.Name;
                    options.Enabled = IsEnabled(configuration);
                    configuration.GetSection(section).Bind(options);
                }
            )
            .Validate(
                it =>
                    it.Name.Length > 0
                    && it.Name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_'),
                "Name must consist of letters, digits, '-' and '_', or it cannot be called."
            )
            .Validate(
                it => it.Address is null or "" || Uri.CheckHostName(it.Address) != UriHostNameType.Unknown,
                "Address must be a host name or an IP address, without a scheme or a port."
            )
            .Validate(it => it.HeartbeatInterval.TotalMilliseconds >= 1, "HeartbeatInterval must be positive.")
            .Validate(it => it.DrainTime >= TimeSpan.Zero, "DrainTime must not be negative.")
            .Validate(
                it => it.Upstreams.Values.Append(it.Port ?? 1).All(port => port is > 0 and <= ushort.MaxValue),
                "A port must be from 1 to 65535."
            );
        foreach (var key in TimeSettings.Select(it => $"{section}:{it}"))
        {
            // .NET reads a time span without a colon as a number of days.
            builder.Validate<IConfiguration>(
                (_, configuration) => configuration[key] is not { } text || text is "" or "0" || text.Contains(':'),
                $"The setting {key} must be a time span such as 00:00:05, and not a number."
            );
        }
    }

    private static void AddDiscovery(IServiceCollection services)
    {
        services.AddPraetorClient();
        services.TryAddSingleton<IConfiguration>(_ => new ConfigurationBuilder().Build());
        services
            .AddOptions<PraetorDiscoveryOptions>()
            .Configure<IConfiguration>(
                (options, configuration) =>
                {
                    options.Enabled = IsEnabled(configuration);
                    configuration.GetSection("Praetor:Discovery").Bind(options);
                }
            );
        // This comes before Microsoft's providers, which add endpoints only if there are none yet.
        services.Insert(0, ServiceDescriptor.Singleton<IServiceEndpointProviderFactory, EndpointProviderFactory>());
        services.AddServiceDiscovery();
        services.ConfigureHttpClientDefaults(http => http.AddServiceDiscovery());
        services.AddSingleton<IHttpMessageHandlerBuilderFilter, HandlerOrder>();
    }

    private static bool IsEnabled(IConfiguration configuration) =>
        configuration["Praetor:Enabled"] is null or "" || configuration.GetValue<bool>("Praetor:Enabled");
}
