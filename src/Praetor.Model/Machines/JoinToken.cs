using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Ids;

namespace Praetor.Model.Machines;

/// <summary>
/// The string that an operator copies to a new machine so that it can join. See docs/internals/machines.md.
/// </summary>
public sealed record JoinToken
{
    /// <summary>No address has this prefix, which distinguishes <c>join TOKEN</c> from <c>join ADDRESS</c>.</summary>
    public const string Prefix = "praetor1+";

    /// <summary>
    /// The role that its bearer asks for. The servers decide by <see cref="MachineTokens.DeriveJoinAccessor"/>.
    /// </summary>
    public required bool IsForServers { get; init; }

    public required string Datacenter { get; init; }

    /// <summary>The secret of an ACL token that has no permissions, and expires.</summary>
    public required string Secret { get; init; }

    /// <summary>From <see cref="ComputePin"/>.</summary>
    public required string Pin { get; init; }

    /// <summary>The addresses of the server ports when the token was made.</summary>
    public required IReadOnlyList<string> Servers { get; init; }

    public string Text =>
        $"{Prefix}{MachineTokens.GetRole(IsForServers)}+{Datacenter}+{Secret}+{Pin}+{string.Join('+', Servers)}";

    /// <summary>
    /// Hashes the whole PEM text of the CA certificates, so that an attacker cannot add a certificate.
    /// </summary>
    public static string ComputePin(string caCertificates) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(caCertificates)));

    /// <summary>Returns null if the text is not a complete join token.</summary>
    public static JoinToken? Parse(string text) =>
        text.StartsWith(Prefix, StringComparison.Ordinal)
        && text.Split('+')
            is [
                _,
                ("server" or "client")
                and var role,
                var datacenter,
                var secret,
                { Length: 64 } pin,
                .. { Length: > 0 } servers,
            ]
        && UuidText.IsValid(secret)
            ? new JoinToken
            {
                IsForServers = role == "server",
                Datacenter = datacenter,
                Secret = secret,
                Pin = pin,
                Servers = servers,
            }
            : null;
}
