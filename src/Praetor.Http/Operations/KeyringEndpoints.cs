using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Keyrings;

namespace Praetor.Http.Operations;

/// <summary>
/// Manages gossip encryption keys at <c>/v1/operator/keyring</c>. Keys appear in request and response bodies, but never
/// in logs.
/// </summary>
internal sealed class KeyringEndpoints(ApiSettings settings, ApiAgent agent)
{
    private const long RelayFactorMax = 5;

    public IEnumerable<Route> Routes =>
        [new("GET POST PUT DELETE /v1/operator/keyring", Scope.Global, "relay-factor local-only", OperateAsync)];

    private async ValueTask OperateAsync(ApiExchange exchange)
    {
        var operation = exchange.Method switch
        {
            "GET" => KeyringOperation.List,
            "POST" => KeyringOperation.Install,
            "PUT" => KeyringOperation.Use,
            _ => KeyringOperation.Remove,
        };
        var isList = operation == KeyringOperation.List;

        if (!TryReadOptions(exchange.Query, isList, out var request, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        request = request with { Operation = operation, Token = exchange.Token };
        if (!isList)
        {
            if (
                await LargeBodies.AuthorizeWriteAsync(exchange, agent, AclResource.Keyring, name: default) is { } denial
            )
            {
                await exchange.RespondWithErrorAsync(denial);
                return;
            }

            if (await AgentRequests.DecodeBodyAsync<KeyringKey>(exchange, settings) is not { } body)
            {
                return;
            }

            request = request with { Key = body.Key };
        }

        await RespondAsync(exchange, isList, request);
    }

    private async ValueTask RespondAsync(ApiExchange exchange, bool isList, KeyringRequest request)
    {
        var result = await agent.Server.CallAsync(KeyringMethods.Operation, request, exchange.Aborted);
        if (!result.TryGet(out var reply, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        var responses = reply.Responses ?? [];
        List<string> faults = [.. responses.SelectMany(ListFaults)];
        if (faults.Count > 0)
        {
            await exchange.RespondWithTextAsync(StatusCodes.Status500InternalServerError, MultiError.Format(faults));
        }
        else if (isList)
        {
            await exchange.RespondWithJsonListAsync(responses);
        }
        else
        {
            await exchange.RespondAsync(StatusCodes.Status200OK);
        }
    }

    /// <summary>Returns one pool's errors. The members' messages count only if the pool reports an error.</summary>
    private static IEnumerable<string> ListFaults(KeyringResponse response) =>
        response.Error.Length == 0
            ? []
            :
            [
                $"{response.PoolName()} error: {response.Error}",
                .. (response.Messages ?? new SortedList<string, string>()).Select(static it => $"{it.Key}: {it.Value}"),
            ];

    private static bool TryReadOptions(
        QueryParameters query,
        bool isList,
        out KeyringRequest request,
        out string rejection
    )
    {
        request = new KeyringRequest();
        rejection = "";
        if (query.Get("relay-factor") is { Length: > 0 } relays)
        {
            if (GoNumber.ParseDecimal(relays, out var factor) is var fault and not GoNumberFault.None)
            {
                rejection = $"Error parsing relay factor: {GoNumber.Describe("Atoi", relays, fault)}";
                return false;
            }

            if (factor is < 0 or > RelayFactorMax)
            {
                rejection = "Invalid relay-factor: Relay factor must be in range: [0, 5]";
                return false;
            }

            request = request with { RelayFactor = (int)factor };
        }

        if (query.Get("local-only") is { Length: > 0 } local)
        {
            if (GoNumber.ParseBool(local, out var isLocal) is var fault and not GoNumberFault.None)
            {
                rejection = $"Error parsing local-only: {GoNumber.Describe("ParseBool", local, fault)}";
                return false;
            }

            if (isLocal && !isList)
            {
                rejection = "Invalid use of local-only: local-only can only be set for list requests";
                return false;
            }

            request = request with { LocalOnly = isLocal };
        }

        return true;
    }
}
