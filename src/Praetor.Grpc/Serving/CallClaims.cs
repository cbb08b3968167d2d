using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;

namespace Praetor.Grpc.Serving;

/// <summary>What one call holds of the budgets for large requests and replies. For the call's handler alone.</summary>
public sealed class CallClaims
{
    private readonly BudgetClaim _request;
    private readonly BudgetClaim _reply;

    internal CallClaims(BudgetClaim request, BudgetClaim reply) => (_request, _reply) = (request, reply);

    /// <summary>Only a call with a stream of requests has them: the handler of any other begins after its request was counted.</summary>
    public static CallClaims Of(ServerCallContext call) =>
        call.GetHttpContext().Features.GetRequiredFeature<CallClaims>();

    /// <summary>
    /// Counts the messages in the share of the tokens with these rules, not of the address, which all sidecars of an agent have in common.
    /// Called before the first read or write.
    /// </summary>
    public void CountFor(int rulesHash)
    {
        _request.CountFor(rulesHash);
        _reply.CountFor(rulesHash);
    }
}
