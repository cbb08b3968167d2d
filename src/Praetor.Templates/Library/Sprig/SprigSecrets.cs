using System.Security.Cryptography;
using System.Text.Unicode;
using Org.BouncyCastle.Crypto.Generators;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Formats;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's passwords and encryption: https://masterminds.github.io/sprig/crypto.html.</summary>
internal static class SprigSecrets
{
    private const int BlockSize = 16;

    public static void AddTo(FunctionSet sprig, IEntropy entropy) =>
        sprig
            .Add("bcrypt", (string password) => Bcrypt(password, entropy))
            .Add(
                "htpasswd",
                (string user, string password) =>
                    user.Contains(':') ? $"invalid username: {user}" : $"{user}:{Bcrypt(password, entropy)}"
            )
            .Add(
                "encryptAES",
                (string password, string text) =>
                    text.Length == 0 ? "" : Encrypt(password, text, entropy.NextBytes(BlockSize))
            )
            .Add(
                "decryptAES",
                static (string password, string text) =>
                    text.Length == 0 ? "" : Decrypt(password, GoString.ToBytes(FormatFunctions.FromBase64(text)))
            )
            .Add(
                new TemplateFunction(
                    "derivePassword",
                    [new GoType("uint32", GoKind.Unsigned), GoType.String, GoType.String, GoType.String, GoType.String],
                    static (_, all) =>
                        MasterPassword.Derive(
                            unchecked((uint)Casts.Integer(all[0])),
                            Casts.Text(all[1]),
                            (Casts.Text(all[2]), Casts.Text(all[3]), Casts.Text(all[4]))
                        )
                )
            );

    private static string Bcrypt(string password, IEntropy entropy) =>
        GoString.ToBytes(password) switch
        {
            { Length: > 72 } => "failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes",
            var bytes when !Utf8.IsValid(bytes) => throw new TemplateException("the password is not UTF-8"),
            _ => OpenBsdBCrypt.Generate("2a", password.ToCharArray(), entropy.NextBytes(16), cost: 10),
        };

    private static string Encrypt(string password, string text, byte[] vector)
    {
        using var cipher = CreateCipher(password);
        return Convert.ToBase64String([.. vector, .. cipher.EncryptCbc(GoString.ToBytes(text), vector)]);
    }

    private static string Decrypt(string password, byte[] message)
    {
        using var cipher = CreateCipher(password);
        try
        {
            return message.Length < 2 * BlockSize
                ? throw new TemplateException("the encrypted text is too short")
                : GoString.FromBytes(cipher.DecryptCbc(message.AsSpan(BlockSize), message.AsSpan(0, BlockSize)));
        }
        catch (CryptographicException)
        {
            throw new TemplateException("the password is wrong, or the encrypted text is damaged");
        }
    }

    /// <summary>Sprig's key is the password itself, cut or filled with zeros to 32 bytes.</summary>
    private static Aes CreateCipher(string password)
    {
        var key = GoString.ToBytes(password);
        Array.Resize(ref key, 32);
        var cipher = Aes.Create();
        cipher.Key = key;
        return cipher;
    }
}
