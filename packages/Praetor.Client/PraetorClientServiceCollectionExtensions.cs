using System.Diagnostics.Metrics;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Praetor.Client;

namespace Microsoft.Extensions.DependencyInjection;

#pragma warning disable RS0026 // The required name distinguishes the two overloads.

/// <summary>Adds clients to dependency injection.</summary>
/// <remarks>
/// A client does not use the handlers of <c>ConfigureHttpClientDefaults</c>, because their timeouts would cancel
/// blocking queries, and their retries would repeat writes.
/// </remarks>
public static class PraetorClientServiceCollectionExtensions
{
    /// <summary>
    /// Adds <see cref="PraetorClient"/> and <see cref="LockClient"/> as singletons. Options that the code does not
    /// set come from the configuration section <c>Praetor</c>. You can call this method more than once.
    /// </summary>
    /// <returns>The builder of the client's <c>HttpClient</c>.</returns>
    public static IHttpClientBuilder AddPraetorClient(
        this IServiceCollection services,
        Action<PraetorClientOptions>? configure = null
    )
    {
        services.TryAddSingleton<PraetorClient>(provider => Create(provider, Options.Options.DefaultName));
        services.TryAddSingleton<LockClient>(provider => provider.GetRequiredService<PraetorClient>().Locks);
        return AddHttpClient(services, Options.Options.DefaultName, configure);
    }

    /// <summary>
    /// Adds <see cref="PraetorClient"/> and <see cref="LockClient"/> as keyed singletons, for example for a second
    /// cluster. Inject them with <c>[FromKeyedServices(name)]</c>. Options that the code does not set come from the
    /// configuration section <c>Praetor:Clients:NAME</c>. A named client has no default address.
    /// </summary>
    /// <returns>The builder of the client's <c>HttpClient</c>.</returns>
    public static IHttpClientBuilder AddPraetorClient(
        this IServiceCollection services,
        string name,
        Action<PraetorClientOptions>? configure = null
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        services.TryAddKeyedSingleton<PraetorClient>(name, (provider, _) => Create(provider, name));
        services.TryAddKeyedSingleton<LockClient>(
            name,
            (provider, _) => provider.GetRequiredKeyedService<PraetorClient>(name).Locks
        );
        return AddHttpClient(services, name, configure);
    }

    private static IHttpClientBuilder AddHttpClient(
        IServiceCollection services,
        string name,
        Action<PraetorClientOptions>? configure
    )
    {
        var http = services.AddHttpClient(HttpClientName(name));
        var options = services.AddOptions<PraetorClientOptions>(name).Configure(it => configure?.Invoke(it));
        // A second call must not remove the handlers that the application has added since the first call.
        var added = new AddedClient(name);
        if (services.Any(it => !it.IsKeyedService && added.Equals(it.ImplementationInstance)))
        {
            return http;
        }

        services.AddSingleton(added);
        options.PostConfigure<IServiceProvider>(
            (it, provider) =>
            {
                it.LoggerFactory ??= provider.GetService<ILoggerFactory>();
                if (provider.GetService<IConfiguration>() is { } configuration)
                {
                    it.Load(configuration, name);
                }
            }
        );
        return http.ConfigureHttpClient(ApiTransport.Configure)
            .ConfigurePrimaryHttpMessageHandler(provider => new ConnectionPools(GetOptions(provider, name)))
            .ConfigureAdditionalHttpMessageHandlers((handlers, _) => handlers.Clear())
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan)
            .RemoveAllLoggers();
    }

    private static PraetorClient Create(IServiceProvider provider, string name)
    {
        // The default address would silently send the requests for a second cluster to the local one.
        if (name is not "" && GetOptions(provider, name).Addresses.Count == 0)
        {
            throw new InvalidOperationException(
                $"The Praetor client '{name}' has no address. Set Praetor:Clients:{name}:Address."
            );
        }

        var factory = provider.GetRequiredService<IHttpClientFactory>();

        return new(
            new ApiTransport(() => factory.CreateClient(HttpClientName(name)), GetOptions(provider, name))
            {
                Metrics = new(provider.GetRequiredService<IMeterFactory>().Create(PraetorClient.Name)),
            }
        );
    }

    private static string HttpClientName(string name) =>
        name is "" ? PraetorClient.Name : $"{PraetorClient.Name}.{name}";

    private static PraetorClientOptions GetOptions(IServiceProvider provider, string name) =>
        provider.GetRequiredService<IOptionsMonitor<PraetorClientOptions>>().Get(name);

    private sealed record AddedClient(string Name);
}
