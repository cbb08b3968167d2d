using System.Globalization;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Storage;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// Handles <c>ACL.BootstrapTokens</c>, which gives the first caller a management token. To allow another bootstrap, an
/// operator writes the index of the last bootstrap to a file in the leader's data directory.
/// </summary>
internal sealed partial class BootstrapHandler(
    Proposals proposals,
    StateStore store,
    TokenWriter writer,
    IDisk disk,
    ILogger<BootstrapHandler> logger
)
{
    private const string ResetFile = "acl-bootstrap-reset";

    public void AddTo(AclMethodTable table) =>
        table.Add(
            AclMethods.BootstrapTokens,
            ServedBy.Leader,
            BootstrapAsync,
            resolvesToken: false,
            inPrimary: static _ => true
        );

    private async ValueTask<RpcResult<AclToken>> BootstrapAsync(
        AclBootstrapRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var view = store.View();
        if (!AclInitialisation.IsDone(view))
        {
            return RpcError.NoLeader;
        }

        // Check for a repeated bootstrap first. Otherwise any client could test whether a secret is in use.
        var token = writer.Management("Bootstrap Token (Global Management)", request.BootstrapSecret);
        if (
            (
                ValidateRepetition(view.AclBootstrapIndex)
                ?? TokenValidation.ValidateId("SecretID", view, token.SecretID)
            ) is
            { } fault
        )
        {
            return RpcError.FromRejection(fault);
        }

        var entry = new AclBootstrapEntry { Token = token, ResetIndex = view.AclBootstrapIndex };
        if (
            await proposals.WriteAsync(MessageType.AclBootstrap, entry, caller.Author, CancellationToken.None) is
            { } error
        )
        {
            return error;
        }

        DeleteResetFile();
        LogBootstrapped(logger, token.AccessorID);
        return writer.Stored(token);
    }

    private string? ValidateRepetition(ulong last) =>
        (last == 0 ? 0 : ReadResetIndex()) switch
        {
            var given when given == last => null,
            0 => $"{AclErrors.BootstrapDone} (reset index: {last})",
            var given => $"Invalid bootstrap reset index (specified {given}, reset index: {last})",
        };

    /// <summary>0 if there is no file, or no number in it.</summary>
    private ulong ReadResetIndex()
    {
        try
        {
            if (ulong.TryParse(ReplacedFile.ReadUserText(disk, ResetFile), CultureInfo.InvariantCulture, out var index))
            {
                return index;
            }

            LogResetFileFailed(logger, "the file must contain a single number");
        }
        catch (StorageException failure)
        {
            // The bootstrap is rejected, as if the file did not exist.
            if (!failure.IsMissing)
            {
                LogResetFileFailed(logger, failure.Message);
            }
        }

        return 0;
    }

    private void DeleteResetFile()
    {
        try
        {
            disk.Delete(ResetFile);
        }
        catch (StorageException failure)
        {
            // Only log the failure. The file's index is no longer valid, and the caller must receive the token.
            LogResetFileFailed(logger, failure.Message);
        }
    }

    [LoggerMessage(LogLevel.Information, "ACL bootstrap completed: accessorID={Accessor}")]
    private static partial void LogBootstrapped(ILogger logger, string accessor);

    [LoggerMessage(LogLevel.Error, "could not read or delete the file acl-bootstrap-reset: error={Error}")]
    private static partial void LogResetFileFailed(ILogger logger, string error);
}
