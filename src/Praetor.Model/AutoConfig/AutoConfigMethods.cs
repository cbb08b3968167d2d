using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;

namespace Praetor.Model.AutoConfig;

/// <summary>
/// The methods by which a client agent gets its first certificate. The caller needs no client certificate.
/// </summary>
public static class AutoConfigMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Signs the certificate of an agent whose token has <c>node:write</c>.</summary>
    public static readonly RpcMethod<AutoEncryptRequest, AutoEncryptReply> Sign = Family.Add<
        AutoEncryptRequest,
        AutoEncryptReply
    >("AutoEncrypt.Sign", MethodTraits.Write);

    /// <summary>Gives an agent with a JWT its certificate, its token, the gossip key and the servers to join.</summary>
    public static readonly RpcMethod<AutoConfigRequest, AutoConfigResponse> InitialConfiguration = Family.Add(
        "AutoConfig.InitialConfiguration",
        MethodTraits.Write,
        WireCodecs.Message(AutoConfigRequest.Parser),
        WireCodecs.Message(AutoConfigResponse.Parser)
    );

    /// <summary>Whether the method belongs to this class.</summary>
    public static bool Has(RpcMethod method) => Family.Methods.Contains(method);
}

/// <summary>Asks for the certificate of a client agent.</summary>
[WireRecord]
public sealed partial record AutoEncryptRequest : WriteRequest
{
    /// <summary>
    /// The agent's datacenter. It does not implement <see cref="IServerRequest.Datacenter"/>, because a server in
    /// another datacenter rejects the request instead of forwarding it.
    /// </summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The signing request, in PEM.</summary>
    public string CSR { get; init; } = "";
}

/// <summary>The reply of <c>AutoEncrypt.Sign</c>.</summary>
[WireRecord]
public sealed partial record AutoEncryptReply
{
    public IssuedCert? IssuedCert { get; init; }

    public IndexedCARoots? ConnectCARoots { get; init; }

    /// <summary>The CA certificates in the server's own files, in PEM.</summary>
    public IReadOnlyList<string>? ManualCARoots { get; init; }

    /// <summary>Always empty, as in Consul.</summary>
    public string GossipKey { get; init; } = "";

    /// <summary>Whether the server has <c>verify_server_hostname</c>, which the agent then obeys too.</summary>
    public bool VerifyServerHostname { get; init; }
}
