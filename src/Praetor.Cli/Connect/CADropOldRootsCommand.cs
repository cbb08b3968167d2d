using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient.Rotation;

namespace Praetor.Cli.Connect;

/// <summary>Ends a rotation of the mesh's root certificate: <c>connect ca drop-old-roots</c>.</summary>
internal sealed class CADropOldRootsCommand : ApiCommand
{
    private readonly GoFlag<bool> _force;

    public CADropOldRootsCommand()
        : base(HttpFlagKinds.Server) =>
        _force = Flags.AddBool(
            "force",
            false,
            "Drops the root certificates even if sidecars lag. Their calls fail until they have a new leaf certificate."
        );

    protected override string Usage => "praetor connect ca drop-old-roots [options]";

    protected override string Description =>
        """
            Removes every root certificate of the mesh except the active one, so that
            certificates from an old key are rejected at once. The command fails while a
            sidecar reports a leaf certificate from an old key, and names those sidecars.
            It requires operator:write. Run it in each datacenter, after all datacenters
            have renewed their certificates.

                $ praetor connect ca drop-old-roots
            """;

    protected override bool LocksHost => true;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        RejectMoreThan(0, arguments);
        return RequestAsync(
            context,
            "Error dropping the old root certificates",
            async client =>
            {
                var dropped = await new RotationApi(client.Transport).DropOldRootsAsync(
                    _force.Value,
                    cancellationToken
                );
                var outcome = dropped.RootIDs is { Count: > 0 } ids
                    ? CommandOutcome.Changed(
                        string.Join('\n', ids.Select(static it => $"Dropped the root certificate {it}"))
                    )
                    : CommandOutcome.Unchanged("the mesh has no old root certificate.");
                return outcome.Print(context);
            }
        );
    }
}
