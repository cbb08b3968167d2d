using Microsoft.Extensions.Logging;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Login.Oidc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Journal;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Login;

/// <summary>
/// Handles logins. The auth method's validator establishes an identity, the binding rules grant permissions, and the
/// leader writes a token.
/// </summary>
internal sealed partial class LoginHandlers(
    TokenWriter writer,
    StateStore store,
    Validators validators,
    ServerSettings settings,
    ILogger logger
)
{
    // The limit in characters for a credential and its metadata together. A JWT with a thousand groups is half as long.
    private const int InputLengthMax = 128 * 1024;

    // Descriptions are limited because agents cache tens of thousands of tokens, even after logout. A pod's name and
    // namespace need at most 317 characters.
    private const int DescriptionLengthMax = 1024;

    private static readonly RpcError TooLong = RpcError.Invalid(
        $"Invalid Login request: longer than {InputLengthMax} characters"
    );

    // For OIDC only: the other logins keep Consul's exact text.
    private static readonly RpcError NoBinding = RpcError.Denied(
        "no binding rule of the auth method grants this user any permission"
    );

    public void AddTo(LoginMethodTable table)
    {
        table.Add(AclMethods.Login, LoginAsync, resolvesToken: false);
        table.Add(AclMethods.OidcAuthUrl, BeginOidcAsync, resolvesToken: false);
        table.Add(AclMethods.OidcCallback, FinishOidcAsync, resolvesToken: false);
    }

    private async ValueTask<RpcResult<AclToken>> LoginAsync(
        AclLoginRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.Auth is not { } login)
        {
            return RpcError.Invalid("Invalid Login request: Missing auth parameters");
        }

        if (request.Token.Length > 0)
        {
            return RpcError.Invalid("do not provide a token when logging in");
        }

        var metaLength = login.Meta?.Sum(static pair => pair.Key.Length + pair.Value.Length) ?? 0;
        if (login.BearerToken.Length + metaLength > InputLengthMax)
        {
            return TooLong;
        }

        if (!Find(login.AuthMethod).TryGet(out var method, out var error))
        {
            return error;
        }

        var identity = await validators.Get(method).ValidateAsync(login.BearerToken, cancellationToken);
        var issued = await IssueAsync(
            method,
            identity,
            Describe("token created via login", login.Meta),
            cancellationToken
        );
        if (issued.TryGet(out var token, out _))
        {
            LogLogin(logger, method.Name, identity.Subject, token.AccessorID);
        }

        return issued;
    }

    private async ValueTask<RpcResult<OidcAuthUrlReply>> BeginOidcAsync(
        OidcAuthUrlRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        Find(request.Auth.AuthMethod).TryGet(out var method, out var error)
            ? new OidcAuthUrlReply
            {
                AuthUrl = await RequireOidcValidator(method).BeginAsync(request.Auth, cancellationToken),
            }
            : error;

    private async ValueTask<RpcResult<AclToken>> FinishOidcAsync(
        OidcCallbackRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var found = request.Auth.Code.Length > InputLengthMax ? TooLong : Find(request.Auth.AuthMethod);
        if (!found.TryGet(out var method, out var error))
        {
            return error;
        }

        var (identity, subject, meta) = await RequireOidcValidator(method).FinishAsync(request.Auth, cancellationToken);
        var description = Describe("token created via OIDC login", meta);
        if (!(await IssueAsync(method, identity, description, cancellationToken)).TryGet(out var token, out error))
        {
            return error.Code == RpcErrorCode.PermissionDenied ? NoBinding : error;
        }

        LogOidcLogin(logger, method.Name, subject, token.AccessorID);
        return token;
    }

    private RpcResult<AclAuthMethod> Find(string name) =>
        store.View().AclAuthMethod(name) is { } method
            ? method
            : new RpcError(
                RpcErrorCode.AclObjectNotFound,
                $"{AclErrors.MissingPrefix}auth method {GoQuote.Quote(name)} not found"
            );

    private OidcValidator RequireOidcValidator(AclAuthMethod method) =>
        validators.Get(method) as OidcValidator
        ?? throw new AuthMethodException($"auth method \"{method.Name}\" is not of type \"oidc\"");

    private static string Describe(string origin, IReadOnlyDictionary<string, string>? meta) =>
        meta is { Count: > 0 }
            ? $"{origin}: {new ForeignJson(WireMap.From(meta.Select(static pair => KeyValuePair.Create(pair.Key, (object?)pair.Value)))).ToJson()}"
            : origin;

    private async ValueTask<RpcResult<AclToken>> IssueAsync(
        AclAuthMethod method,
        LoginIdentity identity,
        string description,
        CancellationToken cancellationToken
    )
    {
        if (description.Length > DescriptionLengthMax)
        {
            return RpcError.Invalid(
                $"Meta makes the token's description longer than {DescriptionLengthMax} characters"
            );
        }

        // A provider may take seconds to respond, and the auth method may change meanwhile. An identity from a provider
        // that is no longer trusted must not get the permissions of the current rules.
        var view = store.View();
        if (view.AclAuthMethod(method.Name)?.ModifyIndex != method.ModifyIndex)
        {
            return new RpcError(RpcErrorCode.Conflict, "the auth method was changed during the login; try again");
        }

        if (Bindings.CollectPermissions(identity, method, view, settings.Datacenter) is not { } permissions)
        {
            return RpcError.PermissionDenied;
        }

        var token = permissions with
        {
            Description = description,
            AuthMethod = method.Name,
            Local = method.TokenLocality != "global",
            ExpirationTtl = method.MaxTokenTtl,
        };
        var author = settings.Journal.IsOn
            ? CommandAuthor.FromLogin(ChangeEvents.Shortened(identity.Subject))
            : CommandAuthor.None;
        return await writer.CreateAsync(token, isFromLogin: true, author, cancellationToken);
    }

    // The subject is user data. It is logged because an auditor must learn who has the token, also without a journal.
    [LoggerMessage(LogLevel.Information, "Login: method={Method} subject={Subject} accessorID={Accessor}")]
    private static partial void LogLogin(ILogger logger, string method, string subject, string accessor);

    [LoggerMessage(LogLevel.Information, "OIDC login: method={Method} subject={Subject} accessorID={Accessor}")]
    private static partial void LogOidcLogin(ILogger logger, string method, string subject, string accessor);
}
