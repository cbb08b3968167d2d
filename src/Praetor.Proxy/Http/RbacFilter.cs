using Envoy.Extensions.Filters.Http.Rbac.V3;
using Praetor.Proxy.Authorization;
using Praetor.Proxy.Matching;

namespace Praetor.Proxy.Http;

/// <summary>Applies the intentions to requests.</summary>
/// <param name="settings">Without rules, all requests pass.</param>
internal sealed class RbacFilter(RBAC? settings) : IRequestFilter
{
    private readonly AccessRules? _rules = settings?.Rules is { } rules ? new AccessRules(rules) : null;

    public ValueTask<LocalReply?> ApplyAsync(HttpCall call)
    {
        call.Authorized = call.Request.Frozen();
        return ValueTask.FromResult(
            Authorize(call, call.Request) is not { } denial
                ? null
                : LocalReply.Denied.Because(call.JwtFault is { } fault ? $"{denial} ({fault})" : denial)
        );
    }

    /// <summary>Why the request is denied; null if it is allowed.</summary>
    public string? Authorize(HttpCall call, RequestAttributes request) =>
        _rules?.Authorize(call.Downstream.Identity, call.Chain.Service, request);
}
