using System.Security.Cryptography;
using Praetor.Cli.Running;
using Praetor.Model.Acl;
using Praetor.Processes.Children;
using Praetor.RestClient;
using Praetor.RestClient.Login;

namespace Praetor.Cli.Login;

/// <summary>
/// A login by OIDC: the user signs in with a browser, which the provider then redirects to this process (RFC 8252,
/// section 7.3).
/// </summary>
/// <param name="address">The host and port of the redirect URI.</param>
internal sealed class BrowserLogin(CommandContext context, string address)
{
    // Servers forget a login after this time.
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(10);

    /// <exception cref="ApiException">
    /// The agent or the provider rejects the login, or the redirect does not arrive.
    /// </exception>
    public async Task<AclToken> LoginAsync(
        LoginApi agent,
        OidcAuthUrlParameters request,
        CancellationToken cancellationToken
    )
    {
        request = request with
        {
            RedirectUri = $"http://{address}{RedirectListener.Path}",
            ClientNonce = RandomNumberGenerator.GetHexString(32),
        };
        using var listener = new RedirectListener(ParseWebUrl(request.RedirectUri), context.Clock);
        var page = ParseWebUrl(await agent.BeginOidcAsync(request, cancellationToken));
        Open(page.AbsoluteUri);

        var state = RedirectListener.Parameter(page.Query, "state");
        var redirect =
            await listener.WaitAsync(state, WaitMax, cancellationToken)
            ?? throw new ApiException("the OIDC provider has not redirected the browser back to this command");
        if (RedirectListener.Parameter(redirect, "error") is { Length: > 0 } error)
        {
            throw new ApiException(
                $"the OIDC provider returned an error: {error} {RedirectListener.Parameter(redirect, "error_description")}".TrimEnd()
            );
        }

        var callback = new OidcCallbackParameters
        {
            AuthMethod = request.AuthMethod,
            State = state,
            Code = RedirectListener.Parameter(redirect, "code"),
            ClientNonce = request.ClientNonce,
        };
        return await agent.FinishOidcAsync(callback, cancellationToken);
    }

    // The desktop would open any other scheme with a program other than the browser.
    private static Uri ParseWebUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https"
            ? url
            : throw new ApiException($"not an HTTP or HTTPS URL: {text}");

    private void Open(string url)
    {
        context.Error.WriteLine($"Complete the login via your OIDC provider. Launching browser to:\n\n    {url}\n");
        try
        {
            string[] words = context.Environment("BROWSER") switch
            {
                { Length: > 0 } program => [program, url],
                _ when OperatingSystem.IsWindows() => ["rundll32", "url.dll,FileProtocolHandler", url],
                _ when OperatingSystem.IsMacOS() => ["open", url],
                _ => ["xdg-open", url],
            };
            using var browser = ChildProcess.Start(new(words) { SharesInput = true });
        }
        catch (ChildStartException)
        {
            context.Error.WriteLine("No browser could be started. Open the URL yourself.");
        }

        context.Error.Flush();
    }
}
