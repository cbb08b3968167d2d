using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The entry <c>api-gateway</c>: listeners, to which routes bind themselves.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ApiGateway : ConfigEntryRecord, IConfigEntryRecord<ApiGateway>
{
    public string Kind { get; init; } = ConfigEntryKinds.ApiGateway;

    public string Name { get; init; } = "";

    public IReadOnlyList<ApiGatewayListener>? Listeners { get; init; }

    public EntryStatus Status { get; init; } = EntryStatus.Empty;

    public ApiGateway Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ApiGateway,
            Listeners = Listeners?.Select(static it => it.Normalize()).ToList(),
        };

    public string? Fault() => ApiGatewayRules.FaultOf(this);
}

/// <summary>One port of an <see cref="ApiGateway"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ApiGatewayListener
{
    /// <summary>Routes name it as their <see cref="EntryReference.SectionName"/>.</summary>
    public string Name { get; init; } = "";

    /// <summary>May begin with a wildcard label; empty for every host.</summary>
    public string Hostname { get; init; } = "";

    public int Port { get; init; }

    /// <summary><c>tcp</c> or <c>http</c>.</summary>
    public string Protocol { get; init; } = "";

    [FieldName("TLS")]
    public ApiGatewayTls Tls { get; init; } = ApiGatewayTls.Empty;

    /// <summary>Wins over the policy of each route. From Consul 1.17.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public ListenerPolicy? Override { get; init; }

    /// <summary>Applies to the routes that have no policy of their own. From Consul 1.17.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public ListenerPolicy? Default { get; init; }

    /// <summary>The most KiB of headers in a request; null for the proxy's default. From Consul 1.21.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public uint? MaxRequestHeadersKB { get; init; }

    internal ApiGatewayListener Normalize() =>
        this with
        {
            Protocol = Protocol.ToLowerInvariant(),
            Tls = Tls with
            {
                Certificates = EntryReference.WithKind(Tls.Certificates, ConfigEntryKinds.InlineCertificate),
            },
        };
}

/// <summary>What a listener demands of each request.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ListenerPolicy
{
    [FieldName("JWT")]
    public JwtRequirement? Jwt { get; init; }
}

/// <summary>How a listener accepts TLS; without certificates it does not.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ApiGatewayTls
{
    public IReadOnlyList<EntryReference>? Certificates { get; init; }

    public string MaxVersion { get; init; } = "";

    public string MinVersion { get; init; } = "";

    public IReadOnlyList<string>? CipherSuites { get; init; }
}
