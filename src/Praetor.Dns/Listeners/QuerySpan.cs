using System.Diagnostics;
using Praetor.Dns.Messages;
using Praetor.Foundation.Diagnostics;

namespace Praetor.Dns.Listeners;

/// <summary>The span of a DNS query, from its arrival until its answer is sent.</summary>
internal static class QuerySpan
{
    /// <summary>
    /// Begins it; null if the query is not traced. DNS has no room for a client's trace, so each query is one of its
    /// own.
    /// </summary>
    public static Activity? Begin() => Spans.Receive("DNS", parent: null);

    /// <summary>Ends the span of a query, with attributes from the query and its answer.</summary>
    /// <param name="span">The span.</param>
    /// <param name="packet">The query.</param>
    /// <param name="answer">The answer; empty if there was none.</param>
    public static void End(Activity span, ReadOnlySpan<byte> packet, ReadOnlySpan<byte> answer)
    {
        if (QueryMessage.Read(packet, out var query) == QueryOutcome.Question)
        {
            span.DisplayName = $"DNS {query.Type.Text()}";
            span.SetTag("dns.question.name", string.Join('.', DnsName.Labels(query.Name) ?? []));
        }

        if (answer.Length >= QueryMessage.HeaderLength)
        {
            span.SetTag("dns.response_code", (int)AnswerCode(answer));
        }

        span.Dispose();
    }

    private static ResponseCode AnswerCode(ReadOnlySpan<byte> answer) => (ResponseCode)(answer[3] & 0x0F);
}
