using Praetor.Certificates.Trust;
using Praetor.Cli.Running;
using Praetor.Foundation.Text;
using Praetor.Model.Machines;
using Praetor.RestClient;

namespace Praetor.Cli.Machines;

/// <summary>Makes join tokens through an agent's API.</summary>
/// <param name="client">Its token needs <c>acl:write</c> and <c>agent:read</c>.</param>
/// <param name="caCertificates">The text of the servers' <c>ca_file</c>.</param>
public sealed class Invitations(ApiClient client, string caCertificates)
{
    /// <summary>
    /// The default directory of <c>init</c> and <c>join</c>, which the packaged systemd service reads.
    /// </summary>
    public const string ConfigDir = "/etc/consul.d";

    /// <summary>The path of the <c>ca_file</c>, relative to the configuration directory.</summary>
    public const string CAFile = "tls/servers-ca.pem";

    public static readonly GoDuration DefaultLifetime = GoDuration.FromSeconds(3600);

    /// <param name="isForServers">Whether the token admits servers instead of client agents.</param>
    /// <param name="count">How many machines the token admits; null for the default of the role.</param>
    /// <param name="lifetime">The time after which the token expires.</param>
    /// <param name="cancellationToken">Cancels the requests.</param>
    /// <exception cref="ApiException">The agent is unreachable, or rejects a request.</exception>
    public async Task<JoinToken> CreateAsync(
        bool isForServers,
        int? count,
        GoDuration lifetime,
        CancellationToken cancellationToken
    )
    {
        var trust =
            CertificateTrust.FromPem(caCertificates)
            ?? throw new CommandException("The servers' CA file contains no certificate.");
        var token = new JoinToken
        {
            IsForServers = isForServers,
            Datacenter = (await client.Agent.SelfAsync(cancellationToken)).Config.Datacenter,
            // .NET takes the UUID's 122 random bits from the system's cryptographic generator.
            Secret = Guid.NewGuid().ToString(),
            Pin = JoinToken.ComputePin(string.Concat(trust.Pems)),
            Servers = await client.Status.PeersAsync(cancellationToken),
        };
        await client.Acl.Tokens.CreateAsync(
            MachineTokens.CreateJoinToken(token.Secret, isForServers, lifetime, count),
            cancellationToken
        );
        return token;
    }
}
