using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.ServiceDiscovery;

namespace Praetor.Hosting;

/// <summary>
/// Makes service discovery the innermost handler of every client that has it, in whichever order the handlers were
/// added. Each attempt of a retrying handler is then resolved again, and can reach another instance.
/// </summary>
internal sealed class HandlerOrder(IServiceProvider services) : IHttpMessageHandlerBuilderFilter
{
    public Action<HttpMessageHandlerBuilder> Configure(Action<HttpMessageHandlerBuilder> next) =>
        builder =>
        {
            next(builder);
            var handlers = builder.AdditionalHandlers;
            // Microsoft's handler has no public type. Aspire's service defaults add a second copy of it.
            var resolving = handlers
                .Where(it => it.GetType().Assembly == typeof(ServiceEndpointResolver).Assembly)
                .ToList();
            if (resolving.Count == 0 || Get<IOptions<PraetorDiscoveryOptions>>().Value is not { Enabled: true } options)
            {
                return;
            }

            resolving.ForEach(it => handlers.Remove(it));
            handlers.Add(
                new DiscoveryHandler(
                    Get<ServiceEndpointResolver>(),
                    resolving[0],
                    options,
                    Get<ILogger<DiscoveryHandler>>()
                )
            );
            handlers.Add(resolving[0]);
        };

    // The resolver needs the Praetor client, which needs the factory that owns this filter. So it is resolved late.
    private T Get<T>()
        where T : notnull => services.GetRequiredService<T>();
}
