using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.ServiceDiscovery;
using Praetor.Hosting;

namespace Microsoft.Extensions.Hosting;

/// <summary>
/// Connects an application to Praetor or Consul. It starts and keeps serving while the agent is away.
/// </summary>
public static class PraetorHostingExtensions
{
    /// <summary>
    /// Registers the web application as an instance of the service while it runs (<c>/v1/agent/service</c>), publishes
    /// its health checks (<c>/v1/agent/check/update</c>), and calls <see cref="AddPraetorServiceDiscovery"/>. The
    /// options are bound to <c>Praetor:Service</c>; if they are not valid, the start fails with an
    /// <c>OptionsValidationException</c>.
    /// </summary>
    public static IHostApplicationBuilder AddPraetor(
        this IHostApplicationBuilder builder,
        string serviceName,
        Action<PraetorServiceOptions>? configure = null
    )
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(serviceName);
        builder
            .Services.AddOptions<PraetorServiceOptions>()
            .Configure(options => options.Name = serviceName)
            .BindConfiguration("Praetor:Service")
            .Configure(options => configure?.Invoke(options))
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
        builder.Services.AddHealthChecks();
        builder.Services.AddHostedService<RegistrationService>();
        return builder.AddPraetorServiceDiscovery();
    }

    /// <summary>
    /// Adds <c>IPraetorClient</c>, configured by the section <c>Praetor</c>, and lets every client of
    /// <c>IHttpClientFactory</c> call <c>http://SERVICE</c>. The instances are followed in the background
    /// (<c>/v1/health/service</c>). The application is not registered.
    /// </summary>
    public static IHostApplicationBuilder AddPraetorServiceDiscovery(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        if (services.Any(it => !it.IsKeyedService && it.ImplementationType == typeof(EndpointProviderFactory)))
        {
            return builder;
        }

        services.AddPraetorClient(options => ClientConfiguration.Fill(options, builder.Configuration));
        // First, so that what AddPraetor is given in code wins.
        services.Insert(
            0,
            ServiceDescriptor.Singleton<IConfigureOptions<PraetorServiceOptions>>(
                new ConfigureOptions<PraetorServiceOptions>(options =>
                    builder.Configuration.GetSection("Praetor:Service:Upstreams").Bind(options.Upstreams)
                )
            )
        );
        // Before Microsoft's providers, which add endpoints only if there are none yet.
        services.Insert(0, ServiceDescriptor.Singleton<IServiceEndpointProviderFactory, EndpointProviderFactory>());
        services.AddServiceDiscovery();
        services.ConfigureHttpClientDefaults(http => http.AddServiceDiscovery());
        return builder;
    }
}
