using System.Net;
using Praetor.Cli.Output;
using Praetor.Model.Rpc;
using Praetor.RestClient;
using Praetor.RestClient.Requests;

namespace Praetor.Cli.Running;

/// <summary>Observes a command's responses, and then advises a user at a terminal about common problems.</summary>
internal sealed class RequestAdvice
{
    // Serf's number for a member that is alive.
    public const int Alive = 1;

    private readonly ApiClient _client;
    private ApiResponse? _last;
    private bool _isUnreachable;
    private bool _isFiltered;

    public RequestAdvice(ApiClient client)
    {
        _client = client;
        client.Transport.Observer = response =>
        {
            (_last, _isUnreachable) = (response, response is null);
            _isFiltered |= response is { IsFiltered: true };
        };
    }

    // The agent does not tell a client without a token that it has filtered the results.
    private bool LacksToken =>
        _client.Transport.Secret.Length == 0
        && _last is { DeniesByDefault: true } last
        && (
            last.Status is HttpStatusCode.Forbidden or HttpStatusCode.NotFound
            || (last.Body.Length <= 3 && last.Text.Trim() is "[]" or "{}")
        );

    private bool LacksLeader =>
        _last is { Status: HttpStatusCode.InternalServerError } last
        && last.Text.Contains(WellKnownErrors.NoLeader, StringComparison.Ordinal);

    /// <summary>One line; null if there is nothing to advise.</summary>
    public async Task<string?> TextAsync(CommandContext context)
    {
        if (_isUnreachable)
        {
            return $"No agent listens at that address. Start one with `{context.Name} agent -dev`, or set the address "
                + "with -http-addr or CONSUL_HTTP_ADDR.";
        }

        if (LacksToken)
        {
            return "No token is set, and this cluster denies by default. Set CONSUL_HTTP_TOKEN, or use -token-file.";
        }

        if (LacksLeader)
        {
            return $"{await MissingServersAsync(context.Clock)}To read without a leader, pass -stale. To find the cause, "
                + $"run `{context.Name} status`.";
        }

        if (_isFiltered)
        {
            return "Warning: the results are incomplete. The agent omitted the results that your ACL token may not read.";
        }

        return null;
    }

    private async Task<string> MissingServersAsync(TimeProvider clock)
    {
        // Keep the timeout short, because the command has already waited for a leader.
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(2), clock);
        try
        {
            var members = await _client.Agent.MembersAsync("", false, "", deadline.Token);
            var missing = members.Where(static it =>
                it.Status != Alive && it.Tags?.GetValueOrDefault("role") == "consul"
            );
            var names = Columns.Printable(string.Join(", ", missing.Select(static it => it.Name)));
            return names.Length > 0 ? $"Missing servers: {names}. " : "";
        }
        catch (Exception failure) when (failure is ApiException or OperationCanceledException)
        {
            // The advice holds without the names, and the command has printed its own error.
            return "";
        }
    }
}
