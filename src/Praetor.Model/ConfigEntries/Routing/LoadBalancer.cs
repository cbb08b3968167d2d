using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>How a proxy chooses among the instances of a service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LoadBalancer
{
    /// <summary>
    /// <c>random</c>, <c>round_robin</c>, <c>least_request</c>, <c>ring_hash</c>, <c>maglev</c> or empty for the default.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Policy { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public RingHashConfig? RingHashConfig { get; init; }

    [JsonField(OmitEmpty = true)]
    public LeastRequestConfig? LeastRequestConfig { get; init; }

    /// <summary>What <c>ring_hash</c> and <c>maglev</c> hash, in order.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<HashPolicy>? HashPolicies { get; init; }

    /// <summary>Whether the policy chooses an instance by a hash of the request.</summary>
    public bool IsHashBased() => Policy is "ring_hash" or "maglev";
}

/// <summary>The number of entries in the ring of the policy <c>ring_hash</c>; 0 for the proxy's default.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RingHashConfig
{
    [JsonField(OmitEmpty = true)]
    public ulong MinimumRingSize { get; init; }

    [JsonField(OmitEmpty = true)]
    public ulong MaximumRingSize { get; init; }
}

/// <summary>Settings of the policy <c>least_request</c>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LeastRequestConfig
{
    /// <summary>How many random instances are compared.</summary>
    [JsonField(OmitEmpty = true)]
    public uint ChoiceCount { get; init; }
}

/// <summary>One input of the hash that chooses an instance: a field of the request, or the caller's address.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HashPolicy
{
    /// <summary><c>header</c>, <c>cookie</c> or <c>query_parameter</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Field { get; init; } = "";

    /// <summary>The name of the header, cookie or parameter.</summary>
    [JsonField(OmitEmpty = true)]
    public string FieldValue { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public CookieConfig? CookieConfig { get; init; }

    [JsonField(OmitEmpty = true)]
    public bool SourceIP { get; init; }

    /// <summary>Whether later policies are skipped when this one gives a hash.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Terminal { get; init; }
}

/// <summary>The cookie that a proxy sets when a request lacks the one that is hashed.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record CookieConfig
{
    /// <summary>Whether the cookie has no expiry.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Session { get; init; }

    [FieldName("TTL")]
    [JsonField(OmitEmpty = true)]
    public GoDuration Ttl { get; init; }

    [JsonField(OmitEmpty = true)]
    public string Path { get; init; } = "";
}
