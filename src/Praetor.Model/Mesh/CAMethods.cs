using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>The methods of the certificate authority: <c>ConnectCA.*</c>.</summary>
public static class CAMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>The root certificates of the mesh.</summary>
    public static readonly RpcMethod<DCSpecificRequest, IndexedCARoots> Roots = Family.Add<
        DCSpecificRequest,
        IndexedCARoots
    >("ConnectCA.Roots", MethodTraits.Read);

    /// <summary>Signs a leaf certificate for a service, an agent, a server or a mesh gateway.</summary>
    public static readonly RpcMethod<CASignRequest, IssuedCert> Sign = Family.Add<CASignRequest, IssuedCert>(
        "ConnectCA.Sign",
        MethodTraits.Write
    );

    /// <summary>Signs the intermediate certificate of a secondary datacenter, and returns it in PEM.</summary>
    public static readonly RpcMethod<CASignRequest, string> SignIntermediate = Family.Add<CASignRequest, string>(
        "ConnectCA.SignIntermediate",
        MethodTraits.Write,
        WireCodecs.Text
    );

    /// <summary>The configuration of the certificate authority.</summary>
    public static readonly RpcMethod<DCSpecificRequest, CAConfiguration> ConfigurationGet = Family.Add<
        DCSpecificRequest,
        CAConfiguration
    >("ConnectCA.ConfigurationGet", MethodTraits.Read);

    /// <summary>Replaces the configuration, which may rotate the root certificate.</summary>
    public static readonly RpcMethod<CARequest, EmptyReply> ConfigurationSet = Family.Add<CARequest, EmptyReply>(
        "ConnectCA.ConfigurationSet",
        MethodTraits.Write
    );

    /// <summary>Rotates the root certificate and keeps the other settings. Consul does not have this method.</summary>
    public static readonly RpcMethod<CARotationRequest, EmptyReply> Rotate = Family.Add<CARotationRequest, EmptyReply>(
        "Praetor.RotateRoot",
        MethodTraits.Write
    );
}
