using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Jwt;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Login;

/// <summary>Reads and writes of auth methods.</summary>
internal sealed partial class AuthMethodHandlers(
    Proposals proposals,
    BlockingQuery queries,
    StateStore store,
    Validators validators,
    ServerSettings settings,
    ILogger logger
)
{
    private const string Invalid = "Invalid Auth Method";
    private const int NameLengthMax = 128;

    public void AddTo(LoginMethodTable table)
    {
        table.Add(AclMethods.AuthMethodRead, ReadAsync);
        table.Add(AclMethods.AuthMethodList, ListAsync);
        table.Add(AclMethods.AuthMethodSet, SetAsync);
        table.Add(AclMethods.AuthMethodDelete, DeleteAsync);
        table.Add(AclMethods.OidcAuthMethods, ListOidcAsync, resolvesToken: false);
    }

    private ValueTask<RpcResult<AclAuthMethodReply>> ReadAsync(
        AclAuthMethodReadRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclAuthMethodReply>(
            request,
            caller,
            fault: null,
            (view, watch, permissions) =>
                new AclAuthMethodReply
                {
                    Index = view.AclAuthMethodsIndex,
                    AuthMethod = AsSeen(view.AclAuthMethod(request.AuthMethodName, watch), permissions),
                },
            cancellationToken
        );

    /// <summary>Hides the provider credentials from callers who may not see token secrets.</summary>
    internal static AclAuthMethod? AsSeen(AclAuthMethod? method, Authorizer permissions) =>
        method?.Config is not { } config || permissions.CanSeeTokens()
            ? method
            : method with
            {
                Config = WireMap.From(
                    config.Select(static pair => IsSecret(pair.Key) ? new(pair.Key, AclToken.HiddenSecret) : pair)
                ),
            };

    // Matches keys by the same rules as the decoder of the configuration.
    private static bool IsSecret(string key) =>
        (OidcConfig.Shape.Find(key) ?? KubernetesConfig.Shape.Find(key))?.Name
            is "OIDCClientSecret"
                or "ServiceAccountJWT";

    private ValueTask<RpcResult<AclAuthMethodListReply>> ListAsync(
        AclListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclAuthMethodListReply>(
            request,
            caller,
            fault: null,
            static (view, watch, _) =>
                new AclAuthMethodListReply
                {
                    Index = view.AclAuthMethodsIndex,
                    AuthMethods = [.. view.AclAuthMethods(watch).Select(ToStub)],
                },
            cancellationToken
        );

    private static AclAuthMethodStub ToStub(AclAuthMethod method) =>
        new()
        {
            Name = method.Name,
            Type = method.Type,
            DisplayName = method.DisplayName,
            Description = method.Description,
            MaxTokenTtl = method.MaxTokenTtl,
            TokenLocality = method.TokenLocality,
            CreateIndex = method.CreateIndex,
            ModifyIndex = method.ModifyIndex,
        };

    private ValueTask<RpcResult<OidcAuthMethodListReply>> ListOidcAsync(
        AclListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<OidcAuthMethodListReply>(
            request,
            caller,
            static (view, watch, _) =>
                new OidcAuthMethodListReply
                {
                    Index = view.AclAuthMethodsIndex,
                    AuthMethods =
                    [
                        .. from method in view.AclAuthMethods(watch)
                        where method.Type == Validators.OidcType
                        select new OidcAuthMethod { Name = method.Name, DisplayName = method.DisplayName },
                    ],
                },
            cancellationToken
        );

    private async ValueTask<RpcResult<AclAuthMethod>> SetAsync(
        AclAuthMethodSetRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var present = store.View().AclAuthMethod(request.AuthMethod.Name);
        if (caller.AuthorizeAclWrite(Validate(request.AuthMethod, present)) is { } rejection)
        {
            return rejection;
        }

        if (request.AuthMethod.TokenNameFormat.Length > 0)
        {
            LogTokenNameFormatIgnored(logger, request.AuthMethod.Name);
        }

        var method = request.AuthMethod with { Type = present?.Type ?? request.AuthMethod.Type, TokenNameFormat = "" };
        try
        {
            await validators.Create(method, isNew: true).CheckProviderAsync(cancellationToken);
        }
        catch (AuthMethodException invalid)
        {
            return invalid.In(Invalid).ToError();
        }

        var entry = new AclAuthMethodSetEntry { AuthMethods = [method] };
        return await proposals.WriteAsync(MessageType.AclAuthMethodSet, entry, caller.Author, cancellationToken)
            ?? RpcResult.Success(store.View().AclAuthMethod(method.Name) ?? method);
    }

    private string? Validate(AclAuthMethod method, AclAuthMethod? present) =>
        method switch
        {
            { Name: "" } => $"{Invalid}: no Name is set",
            { Name: var name } when name.Length > NameLengthMax || !ObjectNames.IsRole(name) =>
                $"{Invalid}: invalid Name. Only alphanumeric characters, '-' and '_' are allowed",
            { Type: not "" } when present is not null && present.Type != method.Type =>
                "the Type field of an Auth Method is immutable",
            { MaxTokenTtl: var ttl } when ttl != GoDuration.Zero && ttl < TokenValidation.LifetimeMin =>
                $"MaxTokenTTL {ttl} cannot be less than {TokenValidation.LifetimeMin}",
            { TokenLocality: not ("" or "local" or "global") } =>
                $"{Invalid}: TokenLocality should be one of 'local' or 'global'",
            { TokenLocality: "global" } when !settings.IsPrimary =>
                $"{Invalid}: TokenLocality 'global' can only be used in the primary datacenter",
            _ => null,
        };

    private async ValueTask<RpcResult<bool>> DeleteAsync(
        AclAuthMethodDeleteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.AuthorizeAclWrite() is { } rejection)
        {
            return rejection;
        }

        if (store.View().AclAuthMethod(request.AuthMethodName) is not { } method)
        {
            return AclErrors.Missing("auth method");
        }

        var entry = new AclAuthMethodDeleteEntry { AuthMethodNames = [method.Name] };
        return await proposals.WriteAsync(MessageType.AclAuthMethodDelete, entry, caller.Author, cancellationToken)
            ?? RpcResult.Success(true);
    }

    [LoggerMessage(
        LogLevel.Warning,
        "TokenNameFormat of the auth method {Name} has no effect, because Praetor's ACL tokens have no names"
    )]
    private static partial void LogTokenNameFormatIgnored(ILogger logger, string name);
}
