using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Running;

/// <summary>A command that sends requests to an agent's HTTP API.</summary>
public abstract class ApiCommand : Command
{
    private readonly HttpFlags _http;

    protected ApiCommand(HttpFlagKinds kinds) => _http = new HttpFlags(Flags, kinds);

    /// <summary>The read options that the shared flags set.</summary>
    protected ReadOptions Reading => _http.Reading;

    /// <summary>
    /// Whether the command gets a token without having one. It then ignores the token file, which a script may have
    /// created to receive that token.
    /// </summary>
    protected virtual bool CreatesToken => false;

    /// <summary>
    /// Connects to the agent and runs the request. If it fails, prints the error after the given text.
    /// </summary>
    /// <param name="failure">The text before the error of a failed request: <c>Error retrieving members</c>.</param>
    protected async Task<int> RequestAsync(CommandContext context, string failure, Func<ApiClient, Task<int>> request)
    {
        ApiClient client;
        try
        {
            client = _http.Connect(context, tokenFile: CreatesToken ? "" : null);
        }
        catch (ApiException unusable)
        {
            return Fail(context, $"Error connecting to Consul agent: {unusable.Message}");
        }

        using (client)
        {
            var advice = context.ShowsAdvice ? new RequestAdvice(client) : null;
            int exit;
            try
            {
                exit = await request(client).OrFailAsync(failure);
            }
            catch (CommandException failed)
            {
                exit = Fail(context, failed.Message);
            }

            if (advice is not null && await advice.TextAsync(context) is { } text)
            {
                context.Advise(text);
            }

            return exit;
        }
    }

    /// <summary>
    /// Creates another client for the same agent, with the token from a file. The caller disposes it.
    /// </summary>
    /// <exception cref="ApiException">The file cannot be read.</exception>
    protected ApiClient ConnectWith(CommandContext context, string tokenFile) => _http.Connect(context, tokenFile);

    /// <summary>Creates another client for the same agent, with a different token. The caller disposes it.</summary>
    protected ApiClient ConnectWithToken(CommandContext context, string secret) =>
        _http.Connect(context, tokenFile: "", token: secret);

    private protected override bool IsShared(GoFlag flag) => _http.Has(flag.Name);
}
