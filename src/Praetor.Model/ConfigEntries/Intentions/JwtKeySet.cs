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
    /// <summary>Keys from the config entry or from a file. Set either <c>Local</c> or <c>Remote</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public LocalKeySet? Local { get; init; }

    /// <summary>Keys that the proxy downloads from a URL.</summary>
    [JsonField(OmitEmpty = true)]
    public RemoteKeySet? Remote { get; init; }
}

/// <summary>Keys that the proxy need not fetch. Exactly one field is set.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LocalKeySet
{
    /// <summary>The JSON Web Key Set, encoded in base64. Set either <c>JWKS</c> or <c>Filename</c>.</summary>
    [FieldName("JWKS")]
    [JsonField(OmitEmpty = true)]
    public string Jwks { get; init; } = "";

    /// <summary>The path of a file on the proxy's host that contains the key set.</summary>
    [JsonField(OmitEmpty = true)]
    public string Filename { get; init; } = "";
}

/// <summary>Keys that the proxy fetches over HTTP.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record RemoteKeySet
{
    /// <summary>The URL of the JSON Web Key Set. This field is required.</summary>
    [FieldName("URI")]
    [JsonField(OmitEmpty = true)]
    public string Uri { get; init; } = "";

    /// <summary>The timeout for downloading the keys, in milliseconds.</summary>
    [JsonField(OmitEmpty = true)]
    public int RequestTimeoutMs { get; init; }

    /// <summary>
    /// How long the proxy keeps the keys before it downloads them again. The default is chosen by the proxy.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration CacheDuration { get; init; }

    /// <summary>Whether the proxy downloads the keys before the first request needs them.</summary>
    [JsonField(OmitEmpty = true)]
    public bool FetchAsynchronously { get; init; }

    /// <summary>
    /// Whether Envoy sends the host name of <c>URI</c> as the TLS server name (SNI). The built-in proxy always sends
    /// that name.
    /// </summary>
    [FieldName("UseSNI")]
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool UseSni { get; init; }

    /// <summary>Defines how the proxy retries a failed download.</summary>
    [JsonField(OmitEmpty = true)]
    public KeySetRetryPolicy? RetryPolicy { get; init; }

    /// <summary>Defines how the proxy connects to the key server and verifies the server's certificate.</summary>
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
    /// <summary>How many times the proxy retries a failed download.</summary>
    [JsonField(OmitEmpty = true)]
    public int NumRetries { get; init; }

    /// <summary>The wait times between the retries.</summary>
    [JsonField(OmitEmpty = true)]
    public KeySetBackoff? RetryPolicyBackOff { get; init; }
}

/// <summary>The first and the longest wait between two fetches.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record KeySetBackoff
{
    /// <summary>The initial wait time between two retries.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration BaseInterval { get; init; }

    /// <summary>The longest wait time between two retries. It must not be less than <c>BaseInterval</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public GoDuration MaxInterval { get; init; }
}
