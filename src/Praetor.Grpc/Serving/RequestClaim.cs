using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;

namespace Praetor.Grpc.Serving;

/// <summary>What one call holds of the budget for large requests. For the call's handler alone.</summary>
public sealed class RequestClaim
{
    private readonly BudgetClaim _request;

    internal RequestClaim(BudgetClaim request) => _request = request;

    /// <summary>Only a call with a stream of requests has one: the handler of any other begins after its request was counted.</summary>
    public static RequestClaim Of(ServerCallContext call) =>
        call.GetHttpContext().Features.GetRequiredFeature<RequestClaim>();

    /// <summary>
    /// Counts the messages in the share of the tokens with these rules, not of the address, which all sidecars of an agent have in common.
    /// Called before the first read.
    /// </summary>
    public void CountFor(int rulesHash) => _request.CountFor(rulesHash);
}
