using System.Globalization;
using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.Foundation.Backups;

namespace Praetor.Cli.Snapshots;

/// <summary>
/// Lists the backups in a directory or a bucket, newest last: <c>snapshot list</c>. It needs no agent, because the
/// cluster may be lost.
/// </summary>
internal sealed class SnapshotListCommand : Command
{
    private readonly S3Flags _s3;
    private readonly TableFormat _format;

    public SnapshotListCommand()
    {
        _s3 = new S3Flags(Flags);
        _format = new TableFormat(Flags);
    }

    protected override string Usage => "praetor snapshot list [options] DIRECTORY|s3://BUCKET/PREFIX";

    protected override string Description =>
        """
            Lists the backups that the servers or a snapshot agent have taken, starting
            with the oldest. You can pass an address from this list to "snapshot restore".

                $ praetor snapshot list s3://backups/consul-snapshot
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments is not [var address])
        {
            return Fail(context, "Pass exactly one directory, or one address such as s3://BUCKET/PREFIX");
        }

        var place = _s3.Access.At(address);
        try
        {
            var files = place.Fault() is { } fault
                ? throw new IOException(fault)
                : await context.CreateBackupStore(place).ListAsync(cancellationToken);
            var rows =
                from file in files.OrderBy(static it => it.Name, StringComparer.Ordinal)
                let taken = BackupName.ParseTime(file.Name)
                where taken is not null
                select new[]
                {
                    place.GetAddress(file.Name),
                    $"{taken:yyyy-MM-dd'T'HH:mm:ss'Z'}",
                    file.Size.ToString(CultureInfo.InvariantCulture),
                };
            _format.Write(
                context.Output,
                [
                    ["Address", "Taken", "Bytes"],
                    .. rows,
                ]
            );
            return ExitCodes.Success;
        }
        catch (IOException failure)
        {
            return Fail(context, $"Error listing the backups in {place}: {failure.Message}");
        }
    }
}
