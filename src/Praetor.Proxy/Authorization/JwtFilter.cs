using Envoy.Extensions.Filters.Http.JwtAuthn.V3;
using Praetor.Proxy.ExternalAuthorization;
using Praetor.Proxy.Http;
using Praetor.Proxy.Matching;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Authorization;

/// <summary>
/// Envoy's filter <c>jwt_authn</c>. As Consul configures it, it rejects nothing, and only extracts the claims that the
/// intentions check.
/// </summary>
internal sealed class JwtFilter : IRequestFilter
{
    private readonly Dictionary<string, JwtVerifier> _verifiers;
    private readonly List<(Func<RequestAttributes, bool> Applies, Requirement IsMet)> _rules;

    /// <exception cref="RejectedResourceException">A provider or a rule is invalid.</exception>
    public JwtFilter(JwtAuthentication settings, TableContext context)
    {
        _verifiers = settings.Providers.ToDictionary(static it => it.Key, it => new JwtVerifier(it.Value, context));
        _rules = [.. settings.Rules.Select(rule => (CompiledMatchers.Compile(rule.Match), Compile(rule.Requires)))];
    }

    private delegate Task<bool> Requirement(HttpCall call, List<string> verified);

    public async ValueTask<LocalReply?> ApplyAsync(HttpCall call)
    {
        // Verifying a signature is too slow for the thread that polls the sockets.
        await Task.Yield();
        foreach (var verifier in _verifiers.Values.Where(static it => it.PayloadHeader.Length > 0))
        {
            var payload = HeaderEdit.ToCanonicalName(verifier.PayloadHeader);
            foreach (
                var name in call.Request.Headers.Keys.Where(it => HeaderEdit.ToCanonicalName(it) == payload).ToList()
            )
            {
                call.Request.Headers.Remove(name);
            }
        }

        // Headers with verified tokens are removed only at the end, because several providers may read the same header.
        List<string> verified = [];
        if (_rules.Find(rule => rule.Applies(call.Request)) is { IsMet: { } isMet } && !await isMet(call, verified))
        {
            return LocalReply.Unauthorized.Because(call.JwtFault ?? "the request has no JWT");
        }

        verified.ForEach(header => call.Request.Headers.Remove(header));
        return null;
    }

    private Requirement Compile(JwtRequirement? requirement) =>
        requirement switch
        {
            { HasProviderName: true } => Verified(
                _verifiers.GetValueOrDefault(requirement.ProviderName)
                    ?? throw new RejectedResourceException($"there is no JWT provider {requirement.ProviderName}")
            ),
            { RequiresAny: { } any } => Until([.. any.Requirements.Select(Compile)], decisive: true),
            { RequiresAll: { } all } => Until([.. all.Requirements.Select(Compile)], decisive: false),
            _ => static (_, _) => Task.FromResult(true),
        };

    private static Requirement Verified(JwtVerifier verifier) =>
        async (call, verified) =>
        {
            var fault = await verifier.ValidateAsync(call.Request, verified, call.Aborted);
            call.JwtFault ??= fault;
            return fault is null;
        };

    private static Requirement Until(Requirement[] requirements, bool decisive) =>
        async (call, verified) =>
        {
            foreach (var isMet in requirements)
            {
                if (await isMet(call, verified) == decisive)
                {
                    return decisive;
                }
            }

            return !decisive;
        };
}
