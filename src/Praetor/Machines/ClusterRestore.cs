using Praetor.Certificates.Trust;
using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Commands;
using Praetor.Foundation.Network;
using Praetor.Model.Machines;
using Praetor.Model.Recovery;
using Praetor.RestClient;

namespace Praetor.Machines;

/// <summary>The steps that <c>init -restore</c> adds to <c>init</c>: docs/internals/machines.md.</summary>
internal static class ClusterRestore
{
    /// <summary>
    /// Verifies that no old server is still running. Client agents would trust both the old and the new servers, and
    /// would see two different states.
    /// </summary>
    /// <exception cref="CommandException">A server at an old address has the cluster's CA.</exception>
    public static async Task RequireServersLostAsync(ClusterIdentity identity, CancellationToken cancellationToken)
    {
        var probes = await Task.WhenAll(identity.Servers?.Select(ProbeAsync) ?? []);
        if (string.Join(", ", probes.OfType<string>()) is { Length: > 0 } running)
        {
            throw new CommandException(
                $"A server of this cluster still responds: {running}. Nothing was changed.\nIf that server has its "
                    + "data, continue with it as docs/howto/recover-a-cluster.md describes. Otherwise, stop it. To "
                    + "rehearse a recovery, use a host that cannot reach the cluster."
            );
        }

        async Task<string?> ProbeAsync(KeyValuePair<string, string> server)
        {
            if (!IPText.TryParseEndPoint(server.Value, out var address))
            {
                return null;
            }

            // The server is not verified, because a server whose certificate has expired counts too.
            var offer = await PinnedServer.RequestCAAsync(identity.Datacenter, address, cancellationToken);
            return offer.TryGet(out var ca, out _) && ShareCertificate(ca.Pem, identity.CACertificates)
                ? $"{server.Key} at {server.Value}"
                : null;
        }
    }

    /// <summary>During a rotation of the CA, a backup and a server can each have a certificate that the other lacks.</summary>
    internal static bool ShareCertificate(string offered, string saved) =>
        (CertificateTrust.FromPem(offered)?.Pems ?? []).Intersect(CertificateTrust.FromPem(saved)?.Pems ?? []).Any();

    /// <summary>Restores the snapshot, pauses backups, and frees the old servers' names.</summary>
    /// <param name="node">The name of the new server.</param>
    public static async Task LoadAsync(
        VerifiedBackup backup,
        ChildProgram server,
        ApiClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        await client.Snapshots.RestoreAsync(backup.Snapshot, isForced: true, cancellationToken);

        // The restore has deleted the client's token. The leader creates it again from acl.tokens.initial_management.
        await ChildProgram.RetryAsync(
            [server],
            () => client.Settings.SetBackupsPausedAsync(true, cancellationToken),
            cancellationToken
        );

        // Delete the join tokens for servers first. Freeing the old servers' names lowers a token's use count, so an
        // exhausted token could obtain the CA's private key again.
        foreach (var token in await client.Acl.Tokens.ListAsync(new(), cancellationToken))
        {
            if (token.AccessorID == MachineTokens.DeriveJoinAccessor(token.SecretID, isServer: true))
            {
                await client.Acl.Tokens.DeleteAsync(token.AccessorID, cancellationToken);
            }
        }

        foreach (var name in backup.Identity.Servers?.Keys ?? [])
        {
            await NodeTokens.DeleteAsync(client, name, backup.Identity.Datacenter, cancellationToken);
            await client.Catalog.DeregisterAsync(new() { Node = name }, cancellationToken);
        }

        if (await client.Acl.FindTokenAsync(MachineTokens.DeriveAgentAccessor(node), cancellationToken) is not null)
        {
            throw new CommandException(
                $"Another node in the backup has the name {node}. Choose another name with -node."
            );
        }
    }
}
