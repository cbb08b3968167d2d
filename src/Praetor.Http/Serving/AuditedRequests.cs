using System.Globalization;
using Praetor.Acl.Tokens;
using Praetor.Agent.Audit;
using Praetor.Http.Exchanges;

namespace Praetor.Http.Serving;

/// <summary>
/// Writes requests to the denial log and the audit log. It logs no bodies, and no headers except <c>User-Agent</c> and
/// <c>Host</c>.
/// </summary>
/// <param name="tokens">Finds the accessor of a request's token.</param>
/// <param name="denials">The log of denials.</param>
/// <param name="audit">Null while the audit log is off.</param>
public sealed class AuditedRequests(TokenResolver tokens, DenialLog denials, AuditLog? audit)
{
    private readonly RequestRedaction _redaction = new(hidesAnyToken: tokens.IsEnabled);

    /// <summary>Called when the route and the parameters are known, before the request has any effect.</summary>
    internal void Begin(ApiExchange exchange)
    {
        if (audit is null)
        {
            return;
        }

        var secret = exchange.Token;
        exchange.Audited = new AuditEvent
        {
            Type = AuditEvent.Http,
            Id = audit.NewId(),
            Caller = tokens.ResolveAsync(secret, CancellationToken.None).AsTask(),
            Operation = AuditText.Bounded(exchange.Method),
            Endpoint = _redaction.RedactPath(exchange, hasResponse: false),
            RemoteAddress = RequestRedaction.FormatSource(exchange),
            UserAgent = _redaction.Safe(exchange.RequestHeaders.UserAgent.ToString(), secret),
            Host = _redaction.Safe(exchange.RequestHeaders.Host.ToString(), secret),
            Parameters = [.. _redaction.RedactParameters(exchange)],
        };
        audit.Add(exchange.Audited);
    }

    /// <summary>Called for every request, also when its client has disconnected.</summary>
    internal void End(ApiExchange exchange)
    {
        if (exchange is { Denial: { } denial, IsDenialExpected: false })
        {
            denials.Add(denial, RequestRedaction.FormatSource(exchange), exchange.Route?.Pattern ?? "/debug/");
        }

        if (exchange.Audited is { } started)
        {
            var hasResponse = exchange.HasStarted || !exchange.Aborted.IsCancellationRequested;
            var status = hasResponse ? exchange.Status.ToString(CultureInfo.InvariantCulture) : "Aborted";
            audit?.Add(started with { Status = status, Endpoint = _redaction.RedactPath(exchange, hasResponse) });
        }
    }
}
