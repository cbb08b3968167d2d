using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Snapshots;

namespace Praetor.Http.Snapshots;

/// <summary>
/// Saves and restores the state of a datacenter: <c>/v1/snapshot</c>. Archives are streamed and never held.
/// </summary>
internal sealed class SnapshotEndpoints(ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            new("GET PUT /v1/snapshot", Scope.Global, "dc stale force allow-revoked-tokens", RespondAsync)
            {
                Admission = Admission.Exempt,
            },
        ];

    private ValueTask RespondAsync(ApiExchange exchange)
    {
        var request = new SnapshotRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            AllowStale = exchange.Query.IsOn("stale"),
            PraetorForce = exchange.Query.Get("force") == "true",
            PraetorAllowRevokedTokens = exchange.Query.Get("allow-revoked-tokens") == "true",
        };
        return exchange.Method == "GET"
            ? SaveAsync(exchange, request with { Op = SnapshotOp.Save })
            : RestoreAsync(exchange, request with { Op = SnapshotOp.Restore });
    }

    private async ValueTask SaveAsync(ApiExchange exchange, SnapshotRequest request)
    {
        var result = await agent.Snapshots.SaveAsync(request, exchange.Aborted);
        if (!result.TryGet(out var saved, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        await using (saved)
        {
            MetaHeaders.Set(exchange.Headers, saved.Reply);
            var response = exchange.OpenResponse(StatusCodes.Status200OK, "application/x-gzip");
            try
            {
                await saved.WriteArchiveAsync(response, exchange.Aborted);
            }
            catch (IOException broken)
            {
                // The server that sent the archive has gone or hangs. The client must not take the part that it got for
                // a backup.
                exchange.AbortReason = exchange.Aborted.IsCancellationRequested ? null : broken.Message;
                exchange.Abort();
            }
        }
    }

    private async ValueTask RestoreAsync(ApiExchange exchange, SnapshotRequest request)
    {
        if (await LargeBodies.AuthorizeWriteAsync(exchange, agent, AclResource.Acl, name: default) is { } denial)
        {
            await exchange.RespondWithErrorAsync(denial);
            return;
        }

        if (await agent.Snapshots.RestoreAsync(request, exchange.OpenBody(), exchange.Aborted) is { } error)
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        await exchange.RespondAsync(StatusCodes.Status200OK);
    }
}
