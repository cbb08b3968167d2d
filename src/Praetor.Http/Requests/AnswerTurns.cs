using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Http.Exchanges;
using Praetor.Model.Rpc;

namespace Praetor.Http.Requests;

/// <summary>
/// Lets the work between a server's reply and the first bytes of the answer take turns, as the server's methods do: grouping and sorting what a
/// token has registered can cost more than reading it. From any thread.
/// </summary>
internal sealed class AnswerTurns(TokenResolver tokens, TimeProvider time)
{
    // Encoding is most of an ordinary read, which must keep all processors.
    private readonly CallTurns _turns = new(Environment.ProcessorCount, time, tokens.StillHasAsync)
    {
        CheapMax = TimeSpan.FromMilliseconds(10),
    };

    /// <param name="method">The method that has replied.</param>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public ValueTask RunAsync<TReply>(
        ApiExchange exchange,
        RpcMethod method,
        TReply reply,
        Func<ApiExchange, TReply, ValueTask> answer
    ) => tokens.IsEnabled ? RunInTurnAsync(exchange, method, reply, answer) : answer(exchange, reply);

    /// <summary>The server has applied the rights, so they are not resolved here, and the turn cannot fail.</summary>
    private async ValueTask RunInTurnAsync<TReply>(
        ApiExchange exchange,
        RpcMethod method,
        TReply reply,
        Func<ApiExchange, TReply, ValueTask> answer
    ) =>
        await _turns.RunAsync(
            new(method.Name, Account: exchange.Token, exchange.Token, Authorizer.DenyAll),
            (exchange, reply, answer),
            static async it =>
            {
                await it.answer(it.exchange, it.reply);
                return RpcResult.Of(true);
            },
            exchange.Aborted
        );
}
