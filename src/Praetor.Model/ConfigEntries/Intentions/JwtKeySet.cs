using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>Where the keys of a <see cref="JwtProvider"/> come from. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record JwtKeySet
{
    [JsonField(OmitEmpty = true)]
    public LocalKeySet? Local { get; init; }

    [JsonField(OmitEmpty = true)]
    public RemoteKeySet? Remote { get; init; }
}

/// <summary>Keys that the proxy need not fetch. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LocalKeySet
{
    /// <summary>The key set in base64.</summary>
    [FieldName("JWKS")]
    [JsonField(OmitEmpty = true)]
    public string Jwks { get; init; } = "";

    /// <summary>A path on the proxy's machine.</summary>
    [JsonField(OmitEmpty = true)]
    public string Filename { get; init; } = "";
}

/// <summary>Keys that the proxy fetches over HTTP.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RemoteKeySet
{
    [FieldName("URI")]
    [JsonField(OmitEmpty = true)]
    public string Uri { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public int RequestTimeoutMs { get; init; }

    [JsonField(OmitEmpty = true)]
    public GoDuration CacheDuration { get; init; }

    /// <summary>Whether the proxy fetches the keys before a request needs them.</summary>
    [JsonField(OmitEmpty = true)]
    public bool FetchAsynchronously { get; init; }

    [JsonField(OmitEmpty = true)]
    public KeySetRetryPolicy? RetryPolicy { get; init; }

    [FieldName("JWKSCluster")]
    [JsonField(OmitEmpty = true)]
    public KeySetCluster? JwksCluster { get; init; }
}

/// <summary>How often the proxy retries a fetch that failed.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record KeySetRetryPolicy
{
    [JsonField(OmitEmpty = true)]
    public int NumRetries { get; init; }

    [JsonField(OmitEmpty = true)]
    public KeySetBackoff? RetryPolicyBackOff { get; init; }
}

/// <summary>The first and the longest wait between two fetches.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record KeySetBackoff
{
    [JsonField(OmitEmpty = true)]
    public GoDuration BaseInterval { get; init; }

    [JsonField(OmitEmpty = true)]
    public GoDuration MaxInterval { get; init; }
}
