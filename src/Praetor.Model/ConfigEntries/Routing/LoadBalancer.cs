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
    /// The load balancing algorithm, which is <c>round_robin</c>, <c>random</c>, <c>least_request</c>, <c>ring_hash</c>
    /// or <c>maglev</c>. The default is <c>round_robin</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Policy { get; init; } = "";

    /// <summary>The settings of the <c>ring_hash</c> policy.</summary>
    [JsonField(OmitEmpty = true)]
    public RingHashConfig? RingHashConfig { get; init; }

    /// <summary>The settings of the <c>least_request</c> policy.</summary>
    [JsonField(OmitEmpty = true)]
    public LeastRequestConfig? LeastRequestConfig { get; init; }

    /// <summary>
    /// The parts of a request that <c>ring_hash</c> and <c>maglev</c> hash. Requests with the same hash go to the same
    /// instance (sticky sessions).
    /// </summary>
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
    /// <summary>The minimum number of entries in the hash ring. The default is chosen by the proxy.</summary>
    [JsonField(OmitEmpty = true)]
    public ulong MinimumRingSize { get; init; }

    /// <summary>The maximum number of entries in the hash ring. The default is chosen by the proxy.</summary>
    [JsonField(OmitEmpty = true)]
    public ulong MaximumRingSize { get; init; }
}

/// <summary>Settings of the policy <c>least_request</c>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LeastRequestConfig
{
    /// <summary>
    /// How many random instances the proxy compares to find the instance with the fewest active requests. The default
    /// is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public uint ChoiceCount { get; init; }
}

/// <summary>One input of the hash that chooses an instance: a field of the request, or the caller's address.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record HashPolicy
{
    /// <summary>
    /// The part of the request to hash, which is <c>header</c>, <c>cookie</c> or <c>query_parameter</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Field { get; init; } = "";

    /// <summary>The name of the header, cookie or query parameter. Set this field together with <c>Field</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string FieldValue { get; init; } = "";

    /// <summary>
    /// Makes the proxy create the cookie if a request does not have it. <c>Field</c> must be <c>cookie</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public CookieConfig? CookieConfig { get; init; }

    /// <summary>Whether the client's IP address is hashed. You cannot also set <c>Field</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public bool SourceIP { get; init; }

    /// <summary>Whether the remaining hash policies are skipped if this policy produces a hash.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Terminal { get; init; }
}

/// <summary>The cookie that a proxy sets when a request lacks the one that is hashed.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record CookieConfig
{
    /// <summary>
    /// Whether the cookie is a session cookie, which has no expiry time. You cannot also set <c>TTL</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public bool Session { get; init; }

    /// <summary>How long the cookie is valid.</summary>
    [FieldName("TTL")]
    [JsonField(OmitEmpty = true)]
    public GoDuration Ttl { get; init; }

    /// <summary>The <c>Path</c> attribute of the cookie.</summary>
    [JsonField(OmitEmpty = true)]
    public string Path { get; init; } = "";
}
