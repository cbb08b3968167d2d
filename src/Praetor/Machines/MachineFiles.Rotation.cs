using Praetor.Certificates.Trust;
using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Model.Machines;

namespace Praetor.Machines;

// Reads and replaces the files that a rotation changes.
internal sealed partial record MachineFiles
{
    /// <summary>Why <see cref="TrustsSameServers"/> can be false.</summary>
    public const string OtherCA =
        "it belongs to another cluster than the join token, or the servers' CA was rotated (then create a new join token, "
        + "and run the steps of `praetor machine ca` that this node has missed: trust, use on a server, and finish)";

    // Exists during `join -repair -new-token`. It has the next agent token and the running agent's recovery token.
    private const string PendingTokens = "tls/pending-tokens";

    /// <summary>The files of a host that is set up already. The caller fills in the data directory if it needs that.</summary>
    /// <exception cref="CommandException">Neither <c>init</c> nor <c>join</c> has finished in this directory.</exception>
    public static MachineFiles ForExisting(string configDirectory) =>
        new MachineFiles
        {
            ConfigDir = HostPath.MakeAbsolute(configDirectory),
            DataDir = "",
            Node = "",
            Bind = "",
        }
            is { IsSetUp: true } files
            ? files
            : throw new CommandException(
                $"{configDirectory} has no files from `praetor init` or `praetor join`, or you may not read them. Run the command as root, or pass -config-dir."
            );

    /// <summary>The certificates of the servers' CA that this node trusts, in PEM.</summary>
    public IReadOnlyList<string> ReadTrustedCAs() =>
        CertificateTrust.FromPem(HostFile.ReadAllText(GetPath(Invitations.CAFile)))?.Pems ?? [];

    public ValueTask WriteTrustedCAsAsync(IEnumerable<string> pems) =>
        WriteAsync(Invitations.CAFile, string.Concat(pems));

    public string ReadCAKey() => HostFile.ReadAllText(GetPath(CAKey));

    public ValueTask WriteCAKeyAsync(string pem) => WriteAsync(CAKey, pem);

    /// <exception cref="CommandException">Another file overrides the agent token.</exception>
    public async Task ReplaceSecretsAsync(Admission admission)
    {
        await WriteSecretsAsync(admission);
        if (Load().Acl.Agent != admission.AgentToken)
        {
            throw new CommandException(
                $"Another file in {ConfigDir} overrides the new agent token. Remove acl.tokens.agent from that file, and run this command again."
            );
        }
    }

    public (string AgentToken, string OldRecoveryToken)? ReadPendingTokens() =>
        File.Exists(GetPath(PendingTokens))
        && HostFile.ReadAllText(GetPath(PendingTokens)).Split('\n') is [var agent, var recovery, ..]
            ? (agent, recovery)
            : null;

    public ValueTask WritePendingTokensAsync(string agentToken, string oldRecoveryToken) =>
        WriteAsync(PendingTokens, $"{agentToken}\n{oldRecoveryToken}\n");

    public void DeletePendingTokens() => File.Delete(GetPath(PendingTokens));
}
