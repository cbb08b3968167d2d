using System.Text;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Rpc;

namespace Praetor.Model.Peerings;

/// <summary>
/// What one cluster gives another to establish a peering: where its servers are, how to recognize them, and a secret
/// that works once.
/// </summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringToken
{
    /// <summary>
    /// The root certificates of the mesh, in PEM. If there are none, the servers are dialed without TLS.
    /// </summary>
    public IReadOnlyList<string>? CA { get; init; }

    /// <summary>
    /// If this list is not empty, only these addresses are dialed, even if the servers later announce others.
    /// </summary>
    public IReadOnlyList<string>? ManualServerAddresses { get; init; }

    /// <summary>The gRPC ports of the servers, or the mesh gateways.</summary>
    public IReadOnlyList<string>? ServerAddresses { get; init; }

    /// <summary>The DNS name in the certificates of the servers.</summary>
    public string ServerName { get; init; } = "";

    /// <summary>The ID of the peering in the cluster that made the token.</summary>
    public string PeerID { get; init; } = "";

    public string EstablishmentSecret { get; init; } = "";

    public PeeringTokenRemote Remote { get; init; } = PeeringTokenRemote.Empty;

    /// <summary>The <see cref="ServerName"/> of a datacenter.</summary>
    public static string FormatServerName(string datacenter, string trustDomain) =>
        $"server.{datacenter}.peering.{trustDomain}";

    /// <summary>Decodes a token, or returns Consul's error. <see cref="Fault"/> says whether it can be used.</summary>
    public static RpcResult<PeeringToken> Decode(string text)
    {
        var doing = "failed to decode token: ";
        try
        {
            var json = GoBase64.Decode(Encoding.UTF8.GetBytes(text));
            doing = "";
            return GoJson.Decode<PeeringToken>(json);
        }
        catch (JsonFormatException malformed)
        {
            return RpcError.Invalid(doing + malformed.Message);
        }
    }

    /// <summary>The text that an operator carries to the other cluster: its JSON in base64.</summary>
    public string Encode() => Convert.ToBase64String(GoJson.Encode(this, GoJson.Compact));

    /// <summary>
    /// Returns Consul's error text for a missing field or an invalid address, and otherwise null. The certificates are
    /// not validated.
    /// </summary>
    public string? Fault()
    {
        string[] addresses = [.. ServerAddresses ?? [], .. ManualServerAddresses ?? []];
        if (addresses.Length == 0)
        {
            return "peering token server addresses value is empty";
        }

        if (Validate(addresses) is { } wrong)
        {
            return wrong;
        }

        if (CA is { Count: > 0 } && ServerName.Length == 0)
        {
            return "peering token server name value is empty";
        }

        if (PeerID.Length == 0)
        {
            return "peering token peer ID value is empty";
        }

        return null;
    }

    /// <summary>Consul's error text for the first address that is not a host and a port; null if all are.</summary>
    public static string? Validate(IEnumerable<string> addresses) =>
        addresses.FirstOrDefault(static it => !IsAddress(it)) is { } wrong
            ? $"{wrong} is not a valid peering server address"
            : null;

    /// <summary>Whether the text is a host and a port. An IPv6 address must be in brackets.</summary>
    private static bool IsAddress(string text) =>
        HostPort.TrySplit(text, out var host, out _)
        && (text[0] == '[' || !host.Contains(':', StringComparison.Ordinal));
}

/// <summary>
/// The location of the cluster that generated a token. Unlike <see cref="PeeringRemote"/>, it never omits a member.
/// </summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record PeeringTokenRemote
{
    public string Partition { get; init; } = "";

    public string Datacenter { get; init; } = "";

    public Locality? Locality { get; init; }
}
