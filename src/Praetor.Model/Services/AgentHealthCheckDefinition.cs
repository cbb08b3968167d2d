using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Services;

/// <summary>The definition in an <see cref="AgentHealthCheck"/>. Its JSON includes empty members.</summary>
[JsonRecord(GoType = "api.HealthCheckDefinition", DecodesItself = true, IgnoresUnknown = true)]
public sealed partial record AgentHealthCheckDefinition
{
    /// <inheritdoc cref="CheckType.Interval"/>
    [JsonField(Duration = DurationForm.Text, Aliases = ["IntervalDuration"])]
    public GoDuration Interval { get; init; }

    /// <inheritdoc cref="CheckType.Timeout"/>
    [JsonField(Duration = DurationForm.Text, Aliases = ["TimeoutDuration"])]
    public GoDuration Timeout { get; init; }

    /// <inheritdoc cref="CheckType.DeregisterCriticalServiceAfter"/>
    [JsonField(Duration = DurationForm.Text, Aliases = ["DeregisterCriticalServiceAfterDuration"])]
    public GoDuration DeregisterCriticalServiceAfter { get; init; }

    /// <inheritdoc cref="CheckType.Http"/>
    [FieldName("HTTP")]
    public string Http { get; init; } = "";

    /// <inheritdoc cref="CheckType.Header"/>
    public IReadOnlyDictionary<string, IReadOnlyList<string>?>? Header { get; init; }

    /// <inheritdoc cref="CheckType.Method"/>
    public string Method { get; init; } = "";

    /// <inheritdoc cref="CheckType.Body"/>
    public string Body { get; init; } = "";

    /// <inheritdoc cref="CheckType.TlsServerName"/>
    [FieldName("TLSServerName")]
    public string TlsServerName { get; init; } = "";

    /// <inheritdoc cref="CheckType.TlsSkipVerify"/>
    [FieldName("TLSSkipVerify")]
    public bool TlsSkipVerify { get; init; }

    /// <inheritdoc cref="CheckType.Tcp"/>
    [FieldName("TCP")]
    public string Tcp { get; init; } = "";

    /// <inheritdoc cref="CheckType.TcpUseTls"/>
    [FieldName("TCPUseTLS")]
    public bool TcpUseTls { get; init; }

    /// <inheritdoc cref="CheckType.Udp"/>
    [FieldName("UDP")]
    public string Udp { get; init; } = "";

    /// <inheritdoc cref="CheckType.Grpc"/>
    [FieldName("GRPC")]
    public string Grpc { get; init; } = "";

    /// <inheritdoc cref="CheckType.OSService"/>
    public string OSService { get; init; } = "";

    /// <inheritdoc cref="CheckType.GrpcUseTls"/>
    [FieldName("GRPCUseTLS")]
    public bool GrpcUseTls { get; init; }

    /// <inheritdoc cref="Catalog.HealthCheckDefinition.SessionName"/>
    [JsonField(OmitEmpty = true)]
    public string SessionName { get; init; } = "";
}
