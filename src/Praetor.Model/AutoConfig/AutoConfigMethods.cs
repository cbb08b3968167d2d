using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;

namespace Praetor.Model.AutoConfig;

/// <summary>
/// The methods by which a client agent gets its first certificate. They are offered to a caller without one.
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

    /// <summary>Whether a method is one of these.</summary>
    public static bool Has(RpcMethod method) => Family.Methods.Contains(method);
}

/// <summary>Asks for the certificate of a client agent.</summary>
[WireRecord]
public sealed partial record AutoEncryptRequest : WriteRequest
{
    /// <summary>
    /// The agent's. It is not <see cref="IServerRequest.Datacenter"/>: a server of another one refuses, and does not
    /// forward.
    /// </summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The signing request, in PEM.</summary>
    public string CSR { get; init; } = "";
}

/// <summary>Answers <c>AutoEncrypt.Sign</c>.</summary>
[WireRecord]
public sealed partial record AutoEncryptReply
{
    public IssuedCert? IssuedCert { get; init; }

    public IndexedCARoots? ConnectCARoots { get; init; }

    /// <summary>The authorities in the server's own files, in PEM.</summary>
    public IReadOnlyList<string>? ManualCARoots { get; init; }

    /// <summary>Always empty, as in Consul.</summary>
    public string GossipKey { get; init; } = "";

    /// <summary>Whether the server has <c>verify_server_hostname</c>, which the agent then obeys too.</summary>
    public bool VerifyServerHostname { get; init; }
}
