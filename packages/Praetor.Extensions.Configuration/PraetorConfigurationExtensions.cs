using Praetor.Extensions.Configuration;

namespace Microsoft.Extensions.Configuration;

/// <summary>
/// Adds the KV store to an application's configuration. The section <c>Praetor</c> of the earlier sources configures
/// the client. If the source is not optional and has neither settings nor a cache file, loading it throws
/// <see cref="InvalidOperationException"/>.
/// </summary>
public static class PraetorConfigurationExtensions
{
    /// <summary>
    /// Adds one setting for each key under a prefix, and follows changes. For example, with the prefix <c>shop</c>, the
    /// key <c>shop/Prices/Discount</c> is the setting <c>Prices:Discount</c>.
    /// </summary>
    public static IConfigurationBuilder AddPraetor(
        this IConfigurationBuilder builder,
        string prefix,
        Action<PraetorConfigurationSource>? configure = null
    ) => Add(builder, new(prefix), configure);

    /// <summary>
    /// Adds the JSON document in one key, and follows changes. The document has the format of <c>appsettings.json</c>.
    /// </summary>
    public static IConfigurationBuilder AddPraetorJson(
        this IConfigurationBuilder builder,
        string key,
        Action<PraetorConfigurationSource>? configure = null
    ) => Add(builder, new(key) { IsJsonDocument = true }, configure);

    private static IConfigurationBuilder Add(
        IConfigurationBuilder builder,
        PraetorConfigurationSource source,
        Action<PraetorConfigurationSource>? configure
    )
    {
        ArgumentNullException.ThrowIfNull(builder);
        configure?.Invoke(source);
        return builder.Add(source);
    }
}
