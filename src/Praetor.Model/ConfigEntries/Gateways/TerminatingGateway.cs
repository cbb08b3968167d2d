using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// The <c>terminating-gateway</c> config entry lists the services outside of the mesh to which a gateway forwards
/// connections from the mesh.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TerminatingGateway : ConfigEntryRecord, IConfigEntryRecord<TerminatingGateway>
{
    /// <summary>The kind must be <c>terminating-gateway</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.TerminatingGateway;

    /// <inheritdoc cref="ApiGateway.Name"/>
    public string Name { get; init; } = "";

    /// <summary>The external services to which the gateway forwards connections.</summary>
    public IReadOnlyList<LinkedService>? Services { get; init; }

    public TerminatingGateway Normalize() => this with { Kind = ConfigEntryKinds.TerminatingGateway };

    public string? Fault()
    {
        var seen = new HashSet<string>(NameCase.Comparer);
        return EntryRules.ValidateMeta(Meta)
            ?? EntryRules.ValidateFirst(
                Services,
                (service, _) =>
                    service switch
                    {
                        { Name: "" } => "Service name cannot be blank.",
                        _ when !seen.Add(service.Name) =>
                            $"Service {GoQuote.Quote(service.Name)} was specified more than once within a namespace",
                        { CertFile: "", KeyFile: "" } or { CAFile: not "", CertFile: not "", KeyFile: not "" } => null,
                        _ =>
                            $"Service {GoQuote.Quote(service.Name)} must have a CertFile, CAFile, and KeyFile specified for TLS origination",
                    }
            );
    }
}

/// <summary>A service behind a <see cref="TerminatingGateway"/>. The files are paths on the gateway's host.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LinkedService
{
    /// <summary>The name of the external service, or <c>*</c> for all services. This field is required.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <summary>
    /// The path, on the gateway's host, of the CA certificates that verify the external service. Without this file, the
    /// gateway connects without TLS.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string CAFile { get; init; } = "";

    /// <summary>
    /// The path of the client certificate that the gateway presents to the external service. Also set <c>CAFile</c> and
    /// <c>KeyFile</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string CertFile { get; init; } = "";

    /// <summary>The path of the private key for <c>CertFile</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string KeyFile { get; init; } = "";

    /// <summary>The TLS server name (SNI) that the gateway sends to the external service.</summary>
    [FieldName("SNI")]
    [JsonField(OmitEmpty = true)]
    public string Sni { get; init; } = "";

    /// <summary>
    /// Whether the gateway keeps the client's <c>Host</c> header. Otherwise, the gateway replaces the header if the
    /// address of the service instance is a DNS name.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public bool DisableAutoHostRewrite { get; init; }
}
