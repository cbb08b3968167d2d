using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Model.Protos;

namespace Praetor.Server.AutoConfig;

/// <summary>
/// The server's settings under <c>auto_config.authorization.static</c>, and the gossip settings that it sends to
/// agents.
/// </summary>
/// <param name="Jwt">Checks the JWT of an agent, as an auth method of the type <c>jwt</c> would.</param>
/// <param name="Assertions">Filter expressions over its claims, with <c>${node}</c>. All must hold.</param>
public sealed record AutoConfigSettings(JwtConfig Jwt, IReadOnlyList<string> Assertions)
{
    /// <summary>The server's <c>encrypt_verify_incoming</c>.</summary>
    public bool VerifiesIncomingGossip { get; init; } = true;

    /// <summary>The server's <c>encrypt_verify_outgoing</c>.</summary>
    public bool VerifiesOutgoingGossip { get; init; } = true;
}

/// <summary>The TLS settings of the server port, which a server sends to new client agents.</summary>
/// <param name="Rules">The settings that the agents must use.</param>
/// <param name="CACertificates">The CA certificates from the server's files, each in PEM.</param>
public sealed record ServerTlsDetails(AutoConfigTls Rules, IReadOnlyList<string> CACertificates);
