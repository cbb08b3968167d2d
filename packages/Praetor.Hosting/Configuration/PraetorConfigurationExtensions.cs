using Praetor.Hosting;

namespace Microsoft.Extensions.Configuration;

/// <summary>Adds the key/value store to an application's configuration.</summary>
public static class PraetorConfigurationExtensions
{
    /// <summary>
    /// Adds the keys below a prefix, and follows them (<c>GET /v1/kv/:prefix?recurse</c>): with the prefix <c>shop</c>,
    /// the key <c>shop/Prices/Discount</c> is the setting <c>Prices:Discount</c>. In a host's builder, the section
    /// <c>Praetor</c> of the earlier sources configures the client.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// The source is not optional, and there is neither an answer nor a copy.
    /// </exception>
    public static IConfigurationBuilder AddPraetor(
        this IConfigurationBuilder builder,
        string prefix,
        Action<PraetorConfigurationSource>? configure = null
    )
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(prefix);
        var source = new PraetorConfigurationSource(prefix);
        configure?.Invoke(source);
        if (builder is IConfiguration earlier)
        {
            ClientConfiguration.Fill(source.Client, earlier);
        }

        return builder.Add(source);
    }
}
