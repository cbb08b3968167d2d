using Praetor.Acl.Tokens;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;

namespace Praetor.Http.Requests;

/// <summary>
/// Lets costly endpoints take turns, as the server's methods do: from their start, and again from a server's reply, until they first wait.
/// Grouping and encoding what a token has registered can cost more than reading it. From any thread.
/// </summary>
internal sealed class AnswerTurns(TokenResolver tokens, TimeProvider time)
{
    // Encoding is most of an ordinary read, which must keep all processors.
    private readonly CallTurns _turns = new(Environment.ProcessorCount, time, tokens.StillHasAsync)
    {
        CheapMax = TimeSpan.FromMilliseconds(10),
    };

    /// <summary>The same route, which begins in a turn.</summary>
    public Route InTurns(Route route) =>
        tokens.IsEnabled
            ? route with
            {
                Handler = exchange =>
                    RunInTurnAsync(exchange, route.Pattern, route, static (it, inner) => inner.Handler(it)),
            }
            : route;

    /// <param name="work">Names the account, such as by the method that has replied.</param>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public ValueTask RunAsync<TReply>(
        ApiExchange exchange,
        string work,
        TReply reply,
        Func<ApiExchange, TReply, ValueTask> answer
    ) => tokens.IsEnabled ? RunInTurnAsync(exchange, work, reply, answer) : answer(exchange, reply);

    private ValueTask RunInTurnAsync<TReply>(
        ApiExchange exchange,
        string work,
        TReply reply,
        Func<ApiExchange, TReply, ValueTask> answer
    ) =>
        _turns.RunAsync(
            work,
            exchange.Token,
            (exchange, reply, answer),
            static it => it.answer(it.exchange, it.reply),
            exchange.Aborted
        );
}
