using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Services;

/// <summary>A check within a service's definition, as clients of the agent send it.</summary>
[WireRecord]
[JsonRecord(DecodesItself = true, Ignores = ["ServiceID", "service_id"])]
public sealed partial record CheckType
{
    /// <summary>
    /// The ID of the check, which must be unique on the node. By default, the agent derives the ID from the service's
    /// ID.
    /// </summary>
    [JsonField(GoType = "types.CheckID")]
    public string CheckID { get; init; } = "";

    /// <summary>The display name of the check. The name is optional only within a service definition.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The initial state, which is <c>passing</c>, <c>warning</c> or <c>critical</c>. The default is <c>critical</c>.
    /// </summary>
    public string Status { get; init; } = "";

    /// <inheritdoc cref="Catalog.HealthCheck.Notes"/>
    public string Notes { get; init; } = "";

    /// <summary>
    /// The program and arguments of a script check. Script checks must be enabled in the agent's configuration.
    /// </summary>
    [JsonField(Aliases = ["args", "script_args"])]
    public IReadOnlyList<string>? ScriptArgs { get; init; }

    /// <summary>
    /// The URL that an HTTP check requests. A 2xx status is passing, 429 is a warning, and any other result is
    /// critical.
    /// </summary>
    [FieldName("HTTP")]
    public string Http { get; init; } = "";

    /// <summary>The host and port to which an HTTP/2 ping check connects.</summary>
    [FieldName("H2PING")]
    public string H2Ping { get; init; } = "";

    /// <summary>Whether an HTTP/2 ping check uses TLS. The default is <c>true</c>.</summary>
    [FieldName("H2PingUseTLS")]
    [JsonField(GoType = "bool", Aliases = ["h2ping_use_tls"])]
    public bool? H2PingUseTls { get; init; }

    /// <summary>The headers that an HTTP check sends, each with its values.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>?>? Header { get; init; }

    /// <summary>The method of an HTTP check. The default is <c>GET</c>.</summary>
    public string Method { get; init; } = "";

    /// <summary>The request body that an HTTP check sends.</summary>
    public string Body { get; init; } = "";

    /// <summary>Stops an HTTP check from following redirects.</summary>
    [JsonField(InlinedAliases = ["disable_redirects"])]
    public bool DisableRedirects { get; init; }

    /// <summary>The host and port to which a TCP check connects.</summary>
    [FieldName("TCP")]
    public string Tcp { get; init; } = "";

    /// <summary>Whether a TCP check also performs a TLS handshake.</summary>
    [FieldName("TCPUseTLS")]
    [JsonField(Aliases = ["tcp_use_tls"])]
    public bool TcpUseTls { get; init; }

    /// <summary>The host and port to which a UDP check sends a datagram.</summary>
    [FieldName("UDP")]
    public string Udp { get; init; } = "";

    /// <summary>
    /// The time between two runs of the check. All checks except TTL checks and alias checks need an interval.
    /// </summary>
    [JsonField(Duration = DurationForm.NumberReadsText)]
    public GoDuration Interval { get; init; }

    /// <summary>The node whose health an alias check mirrors.</summary>
    public string AliasNode { get; init; } = "";

    /// <summary>The ID of the service instance whose health an alias check mirrors.</summary>
    public string AliasService { get; init; } = "";

    /// <summary>The container in which a Docker check runs its command.</summary>
    [JsonField(Aliases = ["docker_container_id"])]
    public string DockerContainerID { get; init; } = "";

    /// <summary>The shell in which a Docker check runs its command.</summary>
    public string Shell { get; init; } = "";

    /// <summary>
    /// The host and port of a gRPC health check, optionally followed by <c>/</c> and a gRPC service name.
    /// </summary>
    [FieldName("GRPC")]
    public string Grpc { get; init; } = "";

    /// <summary>Whether a gRPC check uses TLS.</summary>
    [FieldName("GRPCUseTLS")]
    [JsonField(Aliases = ["grpc_use_tls"])]
    public bool GrpcUseTls { get; init; }

    /// <summary>The name of the operating system service that the check monitors.</summary>
    public string OSService { get; init; } = "";

    /// <summary>The name that the check expects in the server's TLS certificate.</summary>
    [FieldName("TLSServerName")]
    [JsonField(Aliases = ["tls_server_name"])]
    public string TlsServerName { get; init; } = "";

    /// <summary>Whether the check accepts a TLS certificate without verifying it.</summary>
    [FieldName("TLSSkipVerify")]
    [JsonField(Aliases = ["tls_skip_verify"])]
    public bool TlsSkipVerify { get; init; }

    /// <summary>The timeout of one run of the check.</summary>
    [JsonField(Duration = DurationForm.NumberReadsText)]
    public GoDuration Timeout { get; init; }

    /// <summary>
    /// The time to live (TTL) of a TTL check. The check becomes critical if the application sends no update for this
    /// long.
    /// </summary>
    [FieldName("TTL")]
    [JsonField(Duration = DurationForm.NumberReadsText)]
    public GoDuration Ttl { get; init; }

    /// <summary>The number of consecutive successes after which the check becomes passing.</summary>
    public int SuccessBeforePassing { get; init; }

    /// <summary>
    /// The number of consecutive failures after which the check becomes a warning. The default is
    /// <c>FailuresBeforeCritical</c>.
    /// </summary>
    public int FailuresBeforeWarning { get; init; }

    /// <summary>
    /// The number of consecutive failures after which the check becomes critical. By default, one failure is enough.
    /// </summary>
    public int FailuresBeforeCritical { get; init; }

    /// <summary>Praetor accepts this field for compatibility with Consul, and ignores it.</summary>
    [FieldName("ProxyHTTP")]
    public string ProxyHttp { get; init; } = "";

    /// <summary>Praetor accepts this field for compatibility with Consul, and ignores it.</summary>
    [FieldName("ProxyGRPC")]
    public string ProxyGrpc { get; init; } = "";

    /// <summary>
    /// The service instance is deregistered after the check has been critical for this long. By default, the instance
    /// stays registered.
    /// </summary>
    [JsonField(Duration = DurationForm.NumberReadsText, Aliases = ["deregister_critical_service_after"])]
    public GoDuration DeregisterCriticalServiceAfter { get; init; }

    /// <summary>
    /// The maximum number of bytes of output to keep. The agent's <c>check_output_max_size</c> is the default and the
    /// upper limit.
    /// </summary>
    public int OutputMaxSize { get; init; }
}
