using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Praetor.Certificates.Trust;
using Praetor.Cli.Machines;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Storage;
using Praetor.Model.Recovery;
using Praetor.Platform.Storage;
using Praetor.RestClient;

namespace Praetor.Machines;

/// <summary>Creates the servers' next CA and its recovery key: <c>machine ca new</c>.</summary>
internal sealed class CANewCommand : ApiCommand
{
    private const string CertificatesName = "ca.pem";
    private const string KeyName = "ca-key.pem";

    private readonly GoFlag<string> _configDirectory;

    public CANewCommand()
        : base(HttpFlagKinds.Client) =>
        _configDirectory = Flags.AddString(
            "config-dir",
            Invitations.ConfigDir,
            "The directory that init or join has written."
        );

    protected override string Usage => "praetor machine ca new [options] DIRECTORY";

    protected override string Description =>
        """
            Begins a rotation of the servers' CA. The command writes the key of a new CA to
            ca-key.pem, and the old and the new certificate to ca.pem. It prints the recovery
            key that opens the backups once the leader uses the new CA. Run it once, on any
            node. It requires acl:write. The rotation is a beta feature.

                $ praetor machine ca new next/
            """;

    protected override bool LocksHost => true;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [{ Length: > 0 } directory] || _configDirectory.Value.Length == 0)
        {
            throw new CommandException("Pass one directory after the options.");
        }

        try
        {
            var trusted = MachineFiles.ForExisting(_configDirectory.Value).ReadTrustedCAs();
            var path = Path.Combine(directory, CertificatesName);
            if (HostFile.Exists(path))
            {
                return
                    CertificateTrust.FromPem(await HostFile.ReadAllTextAsync(path, cancellationToken))?.Pems
                        is [var old, _] pems
                    && (trusted.SequenceEqual([old]) || trusted.SequenceEqual(pems))
                    ? CommandOutcome
                        .Unchanged($"{path} has the next CA. Its recovery key was printed only once.")
                        .Print(context)
                    : throw new CommandException(
                        $"{path} exists, and is not for the next rotation. Pass a new directory."
                    );
            }

            return trusted is [var current]
                ? await RequestAsync(
                    context,
                    "Error beginning the rotation",
                    client => CreateAsync(context, client, directory, current, cancellationToken)
                )
                : throw new CommandException(
                    "A rotation of the servers' CA is unfinished on this node. Nothing was changed."
                );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or StorageException)
        {
            throw new CommandException($"Error creating the next CA: {failure.Message}");
        }
    }

    /// <summary>The certificates are written last, so that no rotation begins before its recovery key was printed.</summary>
    private static async Task<int> CreateAsync(
        CommandContext context,
        ApiClient client,
        string directory,
        string current,
        CancellationToken cancellationToken
    )
    {
        var disk = new FileDisk(HostPath.MakeAbsolute(directory));
        if (disk.FileExists(KeyName))
        {
            throw new CommandException(
                $"{directory} has a file {KeyName}, but no {CertificatesName}. Pass a new directory."
            );
        }

        using var ca = InitCommand.CreateCA(context.Clock);
        using var key = ca.Certificate.GetECDsaPrivateKey();
        var keyText = $"{key?.ExportECPrivateKeyPem()}\n";
        var recovery = new RecoveryKey(
            RandomNumberGenerator.GetBytes(RecoveryKey.PrivateKeyBytes),
            RecoveryKey.ComputeFingerprint(keyText)
        );

        // A record for a CA that no server ever uses has no effect, so a later failure needs no undo.
        await client.Settings.SetNextRecoveryKeyAsync(recovery.Public, cancellationToken);
        disk.CreateDirectory("");
        await ReplacedFile.WriteAsync(disk, KeyName, Encoding.UTF8.GetBytes(keyText));
        context.Output.WriteLine(
            $"""
            The next recovery key is shown only now, so put it in a secret store outside this cluster:
                {recovery.Text}

            It opens the backups of every leader that uses the new CA. Keep the previous key for the other backups.

            Next steps, with the files in {directory}:
                praetor machine ca trust {CertificatesName}       # on every node
                praetor machine ca use {KeyName}     # on every server, one at a time
                praetor machine ca finish {CertificatesName}      # on every node, servers one at a time
            """
        );
        context.Output.Flush();
        await ReplacedFile.WriteAsync(
            disk,
            CertificatesName,
            Encoding.UTF8.GetBytes($"{current}{ca.Certificate.ExportCertificatePem()}\n")
        );
        return ExitCodes.Success;
    }
}
