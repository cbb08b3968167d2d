using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The entry <c>terminating-gateway</c>: the services outside of the mesh to which a gateway forwards connections from the mesh.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record TerminatingGateway : ConfigEntryRecord, IConfigEntryRecord<TerminatingGateway>
{
    public string Kind { get; init; } = ConfigEntryKinds.TerminatingGateway;

    public string Name { get; init; } = "";

    public IReadOnlyList<LinkedService>? Services { get; init; }

    public TerminatingGateway Normalize() => this with { Kind = ConfigEntryKinds.TerminatingGateway };

    public string? Fault()
    {
        var seen = new HashSet<string>(NameCase.Comparer);
        return EntryRules.FaultOfMeta(Meta)
            ?? EntryRules.FaultOfFirst(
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

/// <summary>A service behind a <see cref="TerminatingGateway"/>. The files are paths on the gateway's machine.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record LinkedService
{
    /// <summary><c>*</c> for all services.</summary>
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    /// <summary>Verifies the service; empty if the gateway connects without TLS.</summary>
    [JsonField(OmitEmpty = true)]
    public string CAFile { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string CertFile { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string KeyFile { get; init; } = "";

    [FieldName("SNI")]
    [JsonField(OmitEmpty = true)]
    public string Sni { get; init; } = "";
}
