using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Praetor.Client;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Adds the client to dependency injection.</summary>
public static class PraetorClientServiceCollectionExtensions
{
    /// <summary>
    /// Adds <see cref="IPraetorClient"/> as a singleton, and returns the builder of its <c>HttpClient</c>. May be
    /// called repeatedly.
    /// </summary>
    /// <remarks>
    /// The handlers of <c>ConfigureHttpClientDefaults</c> are left out: their timeouts would end blocking queries, and
    /// their retries repeat writes.
    /// </remarks>
    public static IHttpClientBuilder AddPraetorClient(
        this IServiceCollection services,
        Action<PraetorClientOptions>? configure = null
    )
    {
        var http = services.AddHttpClient(PraetorClient.Name);
        if (configure is not null)
        {
            services.Configure(configure);
        }

        if (services.Any(it => it.ServiceType == typeof(IPraetorClient) && !it.IsKeyedService))
        {
            return http;
        }

        services.AddSingleton<IPraetorClient>(provider =>
        {
            var factory = provider.GetRequiredService<IHttpClientFactory>();
            var logger = provider.GetRequiredService<ILogger<PraetorClient>>();
            return new PraetorClient(
                new ApiTransport(() => factory.CreateClient(PraetorClient.Name), OptionsOf(provider), logger)
            );
        });
        return http.ConfigureHttpClient(ApiTransport.Configure)
            .ConfigurePrimaryHttpMessageHandler(provider => OptionsOf(provider).CreateHandler())
            .ConfigureAdditionalHttpMessageHandlers((handlers, _) => handlers.Clear())
            .SetHandlerLifetime(Timeout.InfiniteTimeSpan)
            .RemoveAllLoggers();
    }

    private static PraetorClientOptions OptionsOf(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<PraetorClientOptions>>().Value;
}
