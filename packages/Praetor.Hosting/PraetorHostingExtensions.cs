using Microsoft.Extensions.DependencyInjection;
using Praetor.Hosting;

namespace Microsoft.Extensions.Hosting;

/// <summary>The methods of <see cref="PraetorServiceCollectionExtensions"/> for an application's builder.</summary>
public static class PraetorHostingExtensions
{
    /// <inheritdoc cref="PraetorServiceCollectionExtensions.AddPraetor"/>
    public static IHostApplicationBuilder AddPraetor(
        this IHostApplicationBuilder builder,
        string serviceName,
        Action<PraetorServiceOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(builder);
        builder.Services.AddPraetor(serviceName, configure);
        return builder;
    }

    /// <inheritdoc cref="PraetorServiceCollectionExtensions.AddPraetorServiceDiscovery"/>
    public static IHostApplicationBuilder AddPraetorServiceDiscovery(
        this IHostApplicationBuilder builder,
        Action<PraetorDiscoveryOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(builder);
        builder.Services.AddPraetorServiceDiscovery(configure);
        return builder;
    }
}
