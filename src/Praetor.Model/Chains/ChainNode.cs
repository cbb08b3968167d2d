using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Chains;

/// <summary>A step of a discovery chain. The untyped fields are filled by servers of Consul only, and are passed on.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainNode
{
    /// <summary><c>router</c>, <c>splitter</c> or <c>resolver</c>.</summary>
    public string Type { get; init; } = "";

    public string Name { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<IReadOnlyDictionary<string, object?>?>? Routes { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<IReadOnlyDictionary<string, object?>?>? Splits { get; init; }

    [JsonField(OmitEmpty = true)]
    public ChainResolver? Resolver { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, object?>? LoadBalancer { get; init; }
}

/// <summary>The last step of a discovery chain.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record ChainResolver
{
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration ConnectTimeout { get; init; }

    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration RequestTimeout { get; init; }

    [JsonField(OmitEmpty = true)]
    public bool Default { get; init; }

    /// <summary>A key of <see cref="DiscoveryChain.Targets"/>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Target { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, object?>? Failover { get; init; }
}
