using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Authorizer;

/// <summary>Answers clients that ask what their token may do: <c>ACL.Authorize</c>.</summary>
public static class AuthorizationQuestions
{
    // As in Consul.
    private const int CountMax = 64;

    public static RpcResult<IReadOnlyList<AclAuthorization>?> Answer(
        this Authorizer rights,
        IReadOnlyList<AclAuthorizationRequest> questions
    )
    {
        if (questions.Count > CountMax)
        {
            return RpcError.Invalid($"Refusing to process more than {CountMax} authorizations at once");
        }

        var answers = new List<AclAuthorization>();
        foreach (var question in questions)
        {
            var isPrefix = question.Resource == "key" && NameCase.Same(question.Access, "write-prefix");
            if (!Parse(isPrefix ? question with { Access = "write" } : question).TryGet(out var asked, out var error))
            {
                return error;
            }

            var name = Encoding.UTF8.GetBytes(question.Segment);
            answers.Add(
                new AclAuthorization
                {
                    Resource = question.Resource,
                    Segment = question.Segment,
                    Access = question.Access,
                    Allow = isPrefix
                        ? rights.AllowsPrefix(asked.Resource, asked.Access, name)
                        : rights.Allows(asked.Resource, asked.Access, name),
                }
            );
        }

        return answers;
    }

    public static RpcResult<(AclResource Resource, AclAccess Access)> Parse(AclAuthorizationRequest question)
    {
        if (AclNames.ResourceOf(question.Resource) is not { } resource)
        {
            return RpcError.Invalid($"Invalid ACL resource requested: {GoQuote.Quote(question.Resource)}");
        }

        return
            AclNames.AccessOf(NameCase.Lower(question.Access)) is { } access
            && (access != AclAccess.List || resource == AclResource.Key)
            ? (resource, access)
            : RpcError.Invalid($"Invalid access level for {resource.Name} resource: {question.Access}");
    }
}
