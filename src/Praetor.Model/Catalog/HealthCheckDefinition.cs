using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>
/// How to run a check. Agents do not send it: it is for checks that clients register through the catalog.
/// </summary>
[WireRecord]
[JsonRecord(DecodesItself = true, IgnoresUnknown = true)]
public sealed partial record HealthCheckDefinition
{
    // A new field also belongs in these places: service.proto, TxnEndpoints.ToDefinition, WatchedHealth
    // and the renderer's ConsulTypes.

    /// <inheritdoc cref="Services.CheckType.Interval"/>
    [JsonField(Duration = DurationForm.Text, OmitEmpty = true)]
    public GoDuration Interval { get; init; }

    /// <inheritdoc cref="Services.CheckType.Timeout"/>
    [JsonField(Duration = DurationForm.Text, OmitEmpty = true)]
    public GoDuration Timeout { get; init; }

    /// <inheritdoc cref="Services.CheckType.DeregisterCriticalServiceAfter"/>
    [JsonField(Duration = DurationForm.Text, OmitEmpty = true)]
    public GoDuration DeregisterCriticalServiceAfter { get; init; }

    /// <inheritdoc cref="Services.CheckType.Http"/>
    [FieldName("HTTP")]
    [JsonField(OmitEmpty = true)]
    public string Http { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.TlsServerName"/>
    [FieldName("TLSServerName")]
    [JsonField(OmitEmpty = true)]
    public string TlsServerName { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.TlsSkipVerify"/>
    [FieldName("TLSSkipVerify")]
    [JsonField(OmitEmpty = true)]
    public bool TlsSkipVerify { get; init; }

    /// <inheritdoc cref="Services.CheckType.Header"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, IReadOnlyList<string>?>? Header { get; init; }

    /// <inheritdoc cref="Services.CheckType.Method"/>
    [JsonField(OmitEmpty = true)]
    public string Method { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.Body"/>
    [JsonField(OmitEmpty = true)]
    public string Body { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.DisableRedirects"/>
    [JsonField(OmitEmpty = true)]
    public bool DisableRedirects { get; init; }

    /// <inheritdoc cref="Services.CheckType.Tcp"/>
    [FieldName("TCP")]
    [JsonField(OmitEmpty = true)]
    public string Tcp { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.TcpUseTls"/>
    [FieldName("TCPUseTLS")]
    [JsonField(OmitEmpty = true)]
    public bool TcpUseTls { get; init; }

    /// <inheritdoc cref="Services.CheckType.Udp"/>
    [FieldName("UDP")]
    [JsonField(OmitEmpty = true)]
    public string Udp { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.H2Ping"/>
    [FieldName("H2PING")]
    [JsonField(OmitEmpty = true)]
    public string H2Ping { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.OSService"/>
    [JsonField(OmitEmpty = true)]
    public string OSService { get; init; } = "";

    /// <summary>Whether an HTTP/2 ping check uses TLS.</summary>
    [FieldName("H2PingUseTLS")]
    [JsonField(OmitEmpty = true)]
    public bool H2PingUseTls { get; init; }

    /// <inheritdoc cref="Services.CheckType.OutputMaxSize"/>
    [JsonField(OmitEmpty = true)]
    public ulong OutputMaxSize { get; init; }

    /// <inheritdoc cref="Services.CheckType.ScriptArgs"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? ScriptArgs { get; init; }

    /// <inheritdoc cref="Services.CheckType.DockerContainerID"/>
    [JsonField(OmitEmpty = true)]
    public string DockerContainerID { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.Shell"/>
    [JsonField(OmitEmpty = true)]
    public string Shell { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.Grpc"/>
    [FieldName("GRPC")]
    [JsonField(OmitEmpty = true)]
    public string Grpc { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.GrpcUseTls"/>
    [FieldName("GRPCUseTLS")]
    [JsonField(OmitEmpty = true)]
    public bool GrpcUseTls { get; init; }

    /// <inheritdoc cref="Services.CheckType.AliasNode"/>
    [JsonField(OmitEmpty = true)]
    public string AliasNode { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.AliasService"/>
    [JsonField(OmitEmpty = true)]
    public string AliasService { get; init; } = "";

    /// <inheritdoc cref="Services.CheckType.Ttl"/>
    [FieldName("TTL")]
    [JsonField(Duration = DurationForm.NumberReadsText, OmitEmpty = true)]
    public GoDuration Ttl { get; init; }

    /// <summary>
    /// For a check of the type <c>session</c>, the name of a session on the check's node. The check becomes passing
    /// when a session with this name is created, and critical when any such session is destroyed or invalidated.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string SessionName { get; init; } = "";
}
