using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Model.Rpc;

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

    /// <summary>The work applies the rights itself, so they are not resolved here, and the turn cannot fail.</summary>
    private async ValueTask RunInTurnAsync<TReply>(
        ApiExchange exchange,
        string work,
        TReply reply,
        Func<ApiExchange, TReply, ValueTask> answer
    ) =>
        await _turns.RunAsync(
            new(work, Account: exchange.Token, exchange.Token, Authorizer.DenyAll),
            (exchange, reply, answer),
            static async it =>
            {
                await it.answer(it.exchange, it.reply);
                return RpcResult.Of(true);
            },
            exchange.Aborted
        );
}
