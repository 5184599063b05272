# Prints FILE:LINE for each statement of C that has four or more of `&&`, `||` and `?:`.
# A semicolon or a brace ends a statement, and so does the parenthesis that closes a condition.

function end_statement() {
    if (operators >= 4)
        print FILENAME ":" first_line
    operators = 0
    in_condition = 0
}

FNR == 1 { in_comment = operators = in_condition = 0 }

{
    rest = $0
    while (rest != "") {
        if (in_comment) {
            if (!match(rest, /\*\//))
                break
            in_comment = 0
            rest = substr(rest, RSTART + RLENGTH)
        }
        if (!match(rest, /"([^"\\]|\\.)*"|'([^'\\]|\\.)*'|\/\*|&&|\|\||(if|while) \(|[?;{}()]/))
            break
        token = substr(rest, RSTART, RLENGTH)
        rest = substr(rest, RSTART + RLENGTH)
        if (token == "/*") {
            in_comment = 1
        } else if (token == "&&" || token == "||" || token == "?") {
            if (operators++ == 0)
                first_line = FNR
        } else if (token == "if (" || token == "while (") {
            in_condition = 1
        } else if (in_condition && token == "(") {
            in_condition++
        } else if (in_condition && token == ")") {
            if (--in_condition == 0)
                end_statement()
        } else if (!in_condition && token ~ /^[;{}]$/) {
            end_statement()
        }
    }
}
