using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// The keys of <see cref="CAConfiguration.Config"/> that only the provider <c>vault</c> has. An empty string means that
/// the key is not set.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record VaultConfig
{
    /// <summary>Such as <c>https://vault.example:8200</c>.</summary>
    public string Address { get; init; } = "";

    /// <summary>A token of Vault; empty if there is an <see cref="AuthMethod"/>.</summary>
    public string Token { get; init; } = "";

    public VaultAuthMethod? AuthMethod { get; init; }

    /// <summary>The mount that holds the root certificate. Only the primary datacenter uses it.</summary>
    public string RootPKIPath { get; init; } = "";

    /// <summary>The mount that signs the leaf certificates of this datacenter.</summary>
    public string IntermediatePKIPath { get; init; } = "";

    /// <summary>The namespace of the token, and of a mount that names none.</summary>
    public string Namespace { get; init; } = "";

    public string RootPKINamespace { get; init; } = "";

    public string IntermediatePKINamespace { get; init; } = "";

    /// <summary>The file with the CA certificates that verify Vault's certificate.</summary>
    public string CAFile { get; init; } = "";

    /// <summary>A directory of CA certificates. It is ignored if <see cref="CAFile"/> is set.</summary>
    public string CAPath { get; init; } = "";

    /// <summary>The file with the client certificate for Vault.</summary>
    public string CertFile { get; init; } = "";

    public string KeyFile { get; init; } = "";

    /// <summary>The name that Vault's certificate must have, instead of the host of the address.</summary>
    public string TLSServerName { get; init; } = "";

    public bool TLSSkipVerify { get; init; }
}

/// <summary>How a server logs in to Vault.</summary>
[WireRecord]
[ShapedRecord]
public sealed partial record VaultAuthMethod
{
    /// <summary>Such as <c>kubernetes</c> or <c>approle</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>The method's mount path under <c>auth/</c>. The default is the method's type.</summary>
    public string MountPath { get; init; } = "";

    /// <summary>The body of the login request or, for some types, the parameters from which it is built.</summary>
    public IReadOnlyDictionary<string, object?>? Params { get; init; }
}
