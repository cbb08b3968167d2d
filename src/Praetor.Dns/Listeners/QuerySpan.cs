using System.Diagnostics;
using Praetor.Dns.Messages;
using Praetor.Foundation.Diagnostics;

namespace Praetor.Dns.Listeners;

/// <summary>The trace span of a DNS query, from its arrival until its response is sent.</summary>
internal static class QuerySpan
{
    /// <summary>
    /// Starts a root span, because DNS carries no trace context. Returns null if the query is not traced.
    /// </summary>
    public static Activity? Begin() => Spans.Receive("DNS", parent: null);

    /// <summary>Ends the span, with attributes from the query and its response.</summary>
    /// <param name="span">The span.</param>
    /// <param name="packet">The query.</param>
    /// <param name="response">The response, or empty if none was sent.</param>
    public static void End(Activity span, ReadOnlySpan<byte> packet, ReadOnlySpan<byte> response)
    {
        if (QueryMessage.Read(packet, out var query) == QueryOutcome.Question)
        {
            span.DisplayName = $"DNS {query.Type.Text()}";
            span.SetTag("dns.question.name", string.Join('.', DnsName.Labels(query.Name) ?? []));
        }

        if (response.Length >= QueryMessage.HeaderLength)
        {
            span.SetTag("dns.response_code", (int)AnswerCode(response));
        }

        span.Dispose();
    }

    private static ResponseCode AnswerCode(ReadOnlySpan<byte> response) => (ResponseCode)(response[3] & 0x0F);
}
